package kit.cli;

import java.io.PrintStream;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import kit.SetupError;
import kit.UsageError;
import kit.text.Secrets;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Runs a command line: adds {@code --help}, prints errors, and turns them into exit codes. */
public final class Commands {
    public static final int USAGE = 2;
    public static final int SETUP_BROKEN = 3;

    private static final int HELP_COLUMNS = 100;
    private static final int OPTION_COLUMNS = 26;

    private Commands() {}

    /** The parser of a command, with {@code --help}. */
    public static CommandLine parser(Subcommand command) {
        CommandLine parser = command.parser();
        parser.getCommandSpec().addOption(helpOption().hidden(true).build());
        parser.getCommandSpec()
                .usageMessage()
                .abbreviateSynopsis(true)
                .sortOptions(false)
                .width(HELP_COLUMNS)
                .longOptionsMaxWidth(OPTION_COLUMNS)
                .footerHeading("%nExamples:%n");
        return parser;
    }

    /** The parser of a command that a script runs without naming it, as {@code run_all.java} does {@code run}. */
    public static CommandLine parser(Subcommand command, String script) {
        return parser(command).setCommandName(CommandText.script(script));
    }

    /** Parses and validates the arguments. Returns the result for the {@link Subcommand} that they select. */
    public static ParseResult parse(CommandLine parser, String... args) {
        ParseResult all = parser.parseArgs(args);
        ParseResult parsed = all.hasSubcommand() ? all.subcommand() : all;
        if (!parsed.isUsageHelpRequested()) commandOf(parsed).validate(parsed);
        return parsed;
    }

    /** Runs the {@link Subcommand} that the arguments select, and returns its exit code. */
    public static int execute(CommandLine parser, String[] args, PrintStream out, PrintStream err) {
        return reportingErrors(err, () -> {
            ParseResult parsed = parse(parser, args);
            if (!parsed.isUsageHelpRequested()) return commandOf(parsed).execute(parsed, out, err);
            CommandLine selected = parsed.commandSpec().commandLine();
            commandOf(parsed).showMainOptions(selected);
            selected.usage(out);
            return 0;
        });
    }

    /** Returns the exit code of {@code work}, or of the error that stopped it. */
    public static int execute(
            CommandLine cli, String[] args, PrintStream err, Runnable help, ToIntFunction<ParseResult> work) {
        cli.getCommandSpec().addOption(helpOption().build());
        return reportingErrors(err, () -> {
            var parsed = cli.parseArgs(args);
            if (!parsed.isUsageHelpRequested()) return work.applyAsInt(parsed);
            help.run();
            return 0;
        });
    }

    private static Subcommand commandOf(ParseResult parsed) {
        return (Subcommand) parsed.commandSpec().userObject();
    }

    private static OptionSpec.Builder helpOption() {
        return OptionSpec.builder("-h", "--help").usageHelp(true).description("show this and exit");
    }

    /** Returns the exit code of {@code work}. A usage or set-up error is printed, and gives its own code. */
    public static int reportingErrors(PrintStream err, IntSupplier work) {
        try {
            return work.getAsInt();
        } catch (CommandLine.ParameterException e) {
            err.println(Secrets.mask(e.getMessage()));
            CommandLine.UnmatchedArgumentException.printSuggestions(e, err);
            CommandSpec command = e.getCommandLine().getCommandSpec();
            if (command.parent() != null) err.println("See: " + CommandText.command("help " + command.name()));
            return USAGE;
        } catch (UsageError | SetupError e) {
            err.println((e instanceof SetupError ? "ERROR " : "") + e.getMessage());
            return e instanceof UsageError ? USAGE : SETUP_BROKEN;
        }
    }
}
