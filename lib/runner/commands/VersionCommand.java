package runner.commands;

import java.io.PrintStream;
import kit.Repository;
import kit.cli.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

/** {@code casebook version}. */
@Command(
        name = "version",
        aliases = VersionCommand.FLAG,
        description = "Prints the version and the commit of this build.",
        footer = {"  ${ROOT-COMMAND-NAME} --version"})
final class VersionCommand implements Subcommand {
    static final String FLAG = "--version";

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        out.println("casebook " + Repository.find().buildVersion());
        return 0;
    }
}
