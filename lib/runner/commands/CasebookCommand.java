package runner.commands;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Relaunch;
import kit.Repository;
import kit.Surroundings;
import kit.Unchecked;
import kit.UsageError;
import kit.cleanup.CommandEnd;
import kit.cli.CommandText;
import kit.cli.Commands;
import kit.cli.Subcommand;
import org.apache.commons.lang3.StringUtils;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

/** The top command of {@code casebook} and run_all.java. */
@Command(
        name = "casebook",
        description = "Tests servers: starts a cluster, injects faults, and checks its guarantees.",
        commandListHeading = "%nCommands:%n",
        footer = {
            "  ${ROOT-COMMAND-NAME} 013",
            "  ${ROOT-COMMAND-NAME} 201-299 --driver MyStore.java",
            "  ${ROOT-COMMAND-NAME} hunt --driver MyStore.java",
            "  ${ROOT-COMMAND-NAME} help hunt",
            "  ${ROOT-COMMAND-NAME} help key-value",
            "",
            "Runs and reports go below the current folder: runs/latest/report.html.",
            "All options of a run: ${ROOT-COMMAND-NAME} help --all"
        })
public final class CasebookCommand implements Subcommand {
    private static final String FULL_JIT = "-XX:TieredStopAtLevel=4";

    private CasebookCommand() {}

    /** Runs a command line, and ends with its exit code. Without arguments, it runs all cases. */
    public static void main(String... args) {
        Surroundings.settle();
        if (lacksFullJit(args))
            CommandEnd.with(Relaunch.withOptions(CasebookCommand.class, List.of(FULL_JIT), List.of(args)));
        else CommandEnd.with(execute(args, System.out, System.err));
    }

    /** Scripts turn the optimizing compiler off for a quick start, but a load generator needs it. */
    private static boolean lacksFullJit(String... args) {
        if (args.length == 0 || !args[0].equals(CommandName.LOAD.word()) || CommandEnd.jvmStays()) return false;
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
        return options.contains("-XX:TieredStopAtLevel=1") && !options.contains(FULL_JIT);
    }

    /** Returns the exit code. */
    public static int execute(String[] args, PrintStream out, PrintStream err) {
        return Commands.reportingErrors(err, () -> Commands.execute(parserFor(args), args, out, err));
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        parsed.commandSpec().commandLine().usage(out);
        return 0;
    }

    /** Builds only the subcommand that the arguments name, because each picocli model adds to the start-up time. */
    static CommandLine parserFor(String... args) {
        String first = args.length == 0 ? "" : args[0];
        if (args.length == 1 && first.matches("-h|--help")) return with(CommandName.values());
        boolean isCommand = first.equals(VersionCommand.FLAG) || (first.matches("[a-zA-Z]+") && !isCase(first));
        if (!isCommand) return Commands.parser(CommandName.RUN.create(), "run_all.java");
        return with(CommandName.of(first).orElseThrow(() -> unknown(first)));
    }

    /** The top command with these subcommands. */
    static CommandLine with(CommandName... names) {
        CommandLine top = Commands.parser(new CasebookCommand(), "run_all.java");
        for (CommandName name : names) {
            CommandLine subcommand = Commands.parser(name.create());
            top.addSubcommand(subcommand);
            // picocli expands @files before it reaches the subcommand
            if (!subcommand.isExpandAtFiles()) top.setExpandAtFiles(false);
        }
        return top;
    }

    /** A user's case in cases/ needs no number, and then runs by its name. */
    private static boolean isCase(String word) {
        return Unchecked.orElse(
                false,
                UsageError.class,
                () -> Files.exists(Repository.find().cases().resolve(word + ".java")));
    }

    private static UsageError unknown(String word) {
        Stream<String> cases = Repository.find().caseFiles().stream()
                .map(file -> StringUtils.substringBefore(file.getFileName().toString(), ".java"))
                .filter(name -> name.contains(word))
                .limit(1);
        String guesses = Stream.concat(CommandName.nearest(word).map(CommandName::word).stream(), cases)
                .collect(Collectors.joining(" or "));
        return new UsageError("no command or case " + word + "; "
                + (guesses.isEmpty() ? "see " + CommandText.command("help") : "did you mean " + guesses + "?"));
    }
}
