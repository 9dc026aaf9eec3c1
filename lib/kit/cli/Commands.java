package kit.cli;

import java.io.PrintStream;
import java.util.function.ToIntFunction;
import kit.SetupError;
import kit.UsageError;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Runs a command line: adds {@code --help}, prints errors, and turns them into exit codes. */
public final class Commands {
    public static final int USAGE = 2;
    public static final int SETUP_BROKEN = 3;

    private Commands() {}

    /** Returns the exit code of {@code work}, or of the error that stopped it. */
    public static int execute(
            CommandLine cli,
            String[] args,
            PrintStream err,
            Runnable help,
            ToIntFunction<CommandLine.ParseResult> work) {
        cli.getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("show this and exit")
                        .build());
        try {
            var parsed = cli.parseArgs(args);
            if (!parsed.isUsageHelpRequested()) return work.applyAsInt(parsed);
            help.run();
            return 0;
        } catch (CommandLine.ParameterException e) {
            err.println(e.getMessage());
            CommandLine.UnmatchedArgumentException.printSuggestions(e, err);
            return USAGE;
        } catch (UsageError | SetupError e) {
            err.println((e instanceof SetupError ? "ERROR " : "") + e.getMessage());
            return e instanceof UsageError ? USAGE : SETUP_BROKEN;
        }
    }
}
