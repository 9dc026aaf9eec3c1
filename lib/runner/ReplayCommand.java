package runner;

import hunt.finding.FindingFile;
import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import hunt.simulated.site.SavedRun;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.Unchecked;
import kit.UsageError;
import kit.cleanup.RunFolders;
import kit.cli.CommandText;
import kit.cli.Commands;
import kit.cli.OptionGroup;
import org.apache.commons.lang3.ArrayUtils;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook replay}. */
@Command(
        name = "replay",
        description = {
            "Replays a finding or a simulated run, to see whether its bug is still there.",
            "Run it in the folder where the hunt ran. It has the hunt's options, unless you give others."
        },
        footer = {
            "  ${ROOT-COMMAND-NAME} replay runs/latest/248_kv_hunt",
            "  ${ROOT-COMMAND-NAME} replay runs/latest/248_kv_hunt --binary build/fixed",
            "  ${ROOT-COMMAND-NAME} replay runs/latest/206_kv_failover --pcap --stop-at 12.5s",
            "",
            "Exit code: 0 the finding is gone, 1 it recurred or no verdict, 2 usage error, 3 set-up error.",
            "All options: ${ROOT-COMMAND-NAME} help --all replay"
        })
public class ReplayCommand extends RunnerCommand {
    private static final Set<String> NOT_FOR_REPLAYS = Set.of(
            "--at",
            "--keep-running",
            "--minutes",
            "--rounds",
            "--faults",
            "--keep-going",
            "--schedule",
            "--moment",
            "--record-durations");

    @Parameters(paramLabel = "FINDING", description = FindingFile.FORMS)
    Path finding;

    private final RunListener[] reports;

    public ReplayCommand(RunListener... reports) {
        this.reports = reports;
    }

    @Override
    List<String> mainOptions() {
        return List.of(
                "--binary",
                "--target",
                "--driver",
                "--runs",
                "--choose",
                "--time-scale",
                "--timeout",
                "--keep-artifacts",
                "--min",
                "--format");
    }

    @Override
    boolean alsoTakes(OptionGroup group, String flag) {
        return switch (group) {
            case SELECTION, STEERING, LOAD -> false;
            default -> !NOT_FOR_REPLAYS.contains(flag);
        };
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        finding = RunFolders.resolveLatest(finding);
        List<String> arguments = runArguments(parsed);
        Optional<SavedRun> simulated = simulatedRun().map(SavedRun::read);
        Optional<SavedFinding> saved = simulated.isPresent() ? Optional.empty() : savedFinding();
        Optional<String> check = simulated
                .flatMap(it -> it.failedChecks().stream().findFirst())
                .or(() -> saved.map(it -> it.sighting().check()));
        var evidence = new ReplayEvidence(check, arguments.contains("--schedule"));
        CommandLine run = Commands.parser(new RunCommand(ArrayUtils.add(reports, evidence)), "run_all.java");
        int exitCode = Commands.execute(run, arguments.toArray(String[]::new), out, err);
        Optional<String> gap = evidence.gap();
        boolean hadNoFailure = simulated.isPresent() && check.isEmpty();
        if (exitCode != 0 || hadNoFailure || gap.isEmpty()) return exitCode;
        err.println("The finding may still be there: " + gap.get() + ".");
        return 1;
    }

    /** The saved simulation that is to be repeated. */
    Optional<Path> simulatedRun() {
        return SavedRun.fileOf(finding).map(CommandText::path);
    }

    private ReplayFlags savedFlags() {
        return simulatedRun()
                .map(SavedRun::replayFlags)
                .orElseGet(() -> new ReplayFlags(FindingFile.replayArguments(finding)));
    }

    private Optional<SavedFinding> savedFinding() {
        return Unchecked.orElse(Optional.empty(), UsageError.class, () -> Optional.of(FindingFile.read(finding)));
    }

    /** The flags that this command adds, unless the user gives them. */
    List<String> defaultFlags() {
        return List.of();
    }

    /** The arguments of the equivalent {@code run} command. */
    List<String> runArguments(ParseResult parsed) {
        List<String> given = new ArrayList<>();
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            if (option.arity().max() == 0) given.add(option.longestName());
            else option.originalStringValues().forEach(value -> given.add(option.longestName() + "=" + value));
        }
        ReplayFlags saved = savedFlags().with(defaultFlags());
        List<String> arguments = saved.with(given).words();
        for (int i = 1; i < arguments.size(); i++)
            if (arguments.get(i).contains("***"))
                throw new UsageError("the finding has " + arguments.get(i - 1) + " masked: give that option again");
        return arguments;
    }
}
