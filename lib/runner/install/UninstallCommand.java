package runner.install;

import java.io.PrintStream;
import java.nio.file.Path;
import kit.Repository;
import kit.Unchecked;
import kit.cli.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** {@code casebook uninstall}. */
@Command(
        name = "uninstall",
        description = {
            "Removes the installed command and library.",
            "Files that you added or changed, and the JBang and Maven caches, stay."
        },
        footer = {"  ${ROOT-COMMAND-NAME} uninstall"})
public final class UninstallCommand implements Subcommand {
    @Option(
            names = "--prefix",
            paramLabel = "FOLDER",
            description = "where it was installed (default: the folder of this installation, else ~/.local)")
    Path prefix;

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        var install = new Install();
        install.uninstall = true;
        install.prefix = prefix;
        Unchecked.run("uninstall: cannot read or write", () -> install.execute(Repository.find(), out));
        return 0;
    }
}
