package runner.commands;

import crash.CrashTest;
import crash.command.SourceFolder;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kit.Case;
import kit.PackedCollection;
import kit.Repository;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.cli.Minutes;
import kit.cli.Subcommand;
import kit.text.Secrets;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import runner.CommandHost;
import runner.report.Reports;

/** {@code casebook crash}. */
@Command(
        name = "crash",
        description = "Runs a command in a copy of a folder, and checks the states that a crash could leave.",
        showEndOfOptionsDelimiterInUsageHelp = true,
        footer = {
            "  ${ROOT-COMMAND-NAME} crash --check 'git fsck' -- git commit -am message",
            "  ${ROOT-COMMAND-NAME} crash -- sed -i s/old/new/ settings.ini",
            "",
            "Without --check, it lists the files that were replaced unsafely or left unsynced.",
            "Exit code: 0 passed, 1 a finding or no verdict, 2 usage error, 3 set-up error."
        })
public final class CrashCommand implements Subcommand {
    private static final Duration DEFAULT_OVERTIME = Duration.ofMinutes(4);

    @Option(
            names = "--check",
            paramLabel = "SHELL",
            description = "must exit with 0 in each state; the file $PRINTED has the standard output before the crash")
    String check;

    @Option(names = "--recover", paramLabel = "SHELL", description = "runs before each check, and is crashed, too")
    String recovery;

    @Option(names = "--folder", paramLabel = "FOLDER", description = "the folder to copy and run in (default: .)")
    Path folder = Path.of(".");

    @Option(
            names = "--faults",
            paramLabel = "NAME",
            split = ",",
            description = "kill, power-loss, torn-write (default: all)")
    String[] faults;

    @Option(names = "--disk", paramLabel = "NAME", description = "ext4 (default), or stricter: noauto_da_alloc, posix")
    String disk;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            converter = Minutes.class,
            description = "time limit; a search that it cuts short cannot pass (default: 1, or up to 5 to finish)")
    Duration timeLimit;

    @Option(names = "--keep-going", description = "continue after a finding, and report each cause once")
    boolean keepGoing;

    @Option(names = "--states", paramLabel = "N", description = "a sample of so many states is enough to pass")
    Integer states;

    @Option(
            names = "--check-timeout",
            paramLabel = "SECONDS",
            description = "a slower check has failed (default: 5 plus 20 times its usual duration)")
    Integer checkTimeoutSeconds;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "checks at once, if they share no port or outside file (default: 1)")
    int jobs = 1;

    @Option(
            names = "--allow",
            paramLabel = "PATH|PORT",
            description = "an outside path that may really change, or the socket or port of a running daemon")
    String[] allowed = {};

    @Option(names = "--seed", paramLabel = "LONG", description = "seed for the choice of states (default: random)")
    long seed = new SplittableRandom().nextLong(1, Integer.MAX_VALUE);

    @Option(names = "--replay", paramLabel = "FINDING", description = "check a saved state, in place of a command")
    Path finding;

    @Parameters(paramLabel = "COMMAND", description = "the program and its arguments")
    List<String> command = new ArrayList<>();

    @Override
    public CommandLine parser() {
        return new CommandLine(this).setExpandAtFiles(false).setStopAtPositional(true);
    }

    @Override
    public void validate(ParseResult parsed) {
        if (command.isEmpty() == (finding == null))
            throw new UsageError(
                    "give either a command after --, or --replay; see " + CommandText.command("help crash"));
        for (String flag : List.of("--faults", "--keep-going", "--states", "--check-timeout", "--jobs"))
            if (check == null && parsed.hasMatchedOption(flag)) throw new UsageError(flag + " needs --check");
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        List<String> words = parsed.originalArgs();
        Secrets.keepArguments(words);
        String again = FailureText.again(
                CommandText.command("crash"),
                parsed.hasMatchedOption("--seed") ? 0 : seed,
                words.subList(1, words.size()));
        var source = new SourceFolder(folder);
        source.requireRoomOutside();
        return new CommandHost("crash", "A command's files survive a crash at any point.", out, new Reports())
                .run(runsOutside(source), List.of("--seed=" + seed), again, this::run);
    }

    private static Path runsOutside(SourceFolder folder) {
        return Stream.of(Repository.find().runs(), PackedCollection.cache().resolveSibling("runs"))
                .filter(runs -> !folder.contains(runs))
                .filter(runs -> Unchecked.orElse(false, () -> Files.isWritable(Files.createDirectories(runs))))
                .findFirst()
                .orElseGet(() -> Unchecked.get(() -> Files.createTempDirectory("casebook-runs-")));
    }

    private void run(Case c) {
        CrashTest test = CrashTest.of(c, folder).jobs(jobs).allow(allowed);
        if (check != null) test.check(check);
        if (recovery != null) test.recover(recovery);
        if (faults != null) test.faults(faults);
        if (disk != null) test.disk(disk);
        if (timeLimit != null) test.timeLimit(timeLimit);
        else test.overtime(DEFAULT_OVERTIME);
        if (keepGoing) test.keepGoing();
        if (states != null) test.states(states);
        if (checkTimeoutSeconds != null) test.checkTimeout(Duration.ofSeconds(checkTimeoutSeconds));
        if (finding == null) test.run(command.toArray(String[]::new));
        else test.replay(finding);
    }
}
