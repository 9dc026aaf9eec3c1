package runner.commands;

import java.io.PrintStream;
import kit.UsageError;
import kit.cli.Commands;
import kit.cli.Subcommand;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook completion}. */
@Command(
        name = "completion",
        description = {
            "Prints a script that completes commands and options in bash and zsh.",
            "Source it in ~/.bashrc or ~/.zshrc. It completes the installed command."
        },
        footer = {"  ${ROOT-COMMAND-NAME} completion > ~/.casebook-completion"})
final class CompletionCommand implements Subcommand {
    @Parameters(paramLabel = "SHELL", arity = "0..1", description = "bash or zsh; one script serves both")
    String shell = "bash";

    @Override
    public void validate(ParseResult parsed) {
        if (!shell.matches("bash|zsh")) throw new UsageError("no completion for " + shell + ": use bash or zsh");
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        CommandLine top = withAllOptions(CommandName.RUN); // its options need no command before them
        for (CommandName name : CommandName.values()) top.addSubcommand(withAllOptions(name));
        out.print(AutoComplete.bash("casebook", top));
        return 0;
    }

    private static CommandLine withAllOptions(CommandName name) {
        Subcommand command = name.create();
        CommandLine parser = Commands.parser(command);
        command.showAllOptions(parser);
        return parser;
    }
}
