package runner;

import hunt.finding.FindingFile;
import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import hunt.simulated.command.CommandHunt;
import hunt.simulated.command.SavedCommand;
import hunt.simulated.site.SavedRun;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.Repository;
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
            "It has the hunt's options, unless you give others."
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

    @Parameters(
            paramLabel = "FINDING",
            description = "a finding.json, its folder, its finding.zip, or its found_NAME.java")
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
            case SELECTION, CORPUS, LOAD -> false;
            default -> !NOT_FOR_REPLAYS.contains(flag);
        };
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        finding = RunFolders.resolveLatest(finding);
        List<SavedCommand> ofCommand = SavedCommand.allIn(finding);
        if (!ofCommand.isEmpty()) return replayCommand(ofCommand, parsed, out);
        Optional<ReplayPlace> elsewhere = otherPlace(parsed, err);
        if (elsewhere.isPresent()) return elsewhere.get().replay(name(), givenFlags(parsed, true), out, err);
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

    private int replayCommand(List<SavedCommand> saved, ParseResult parsed, PrintStream out) {
        List<String> flags = givenFlags(parsed, false);
        if (!defaultFlags().isEmpty() || !flags.stream().allMatch(flag -> flag.startsWith("--runs=")))
            throw new UsageError("a finding of simulate is shrunk already, and its replay takes no option but --runs");
        return CommandHost.ofSimulation(out, reports)
                .run(
                        Repository.find().runs(),
                        flags,
                        SavedRun.replayCommand(Unchecked.get(finding::toRealPath)),
                        c -> CommandHunt.replay(c, saved));
    }

    private String name() {
        return getClass().getAnnotation(Command.class).name();
    }

    private Optional<ReplayPlace> otherPlace(ParseResult parsed, PrintStream err) {
        if (finding.toString().endsWith(".zip") && Files.isRegularFile(finding))
            return Optional.of(ReplayPlace.unpack(finding, err));
        Optional<SavedFinding> saved = savedFinding();
        Optional<Path> archive = saved.map(it -> FindingFile.folderOf(finding).resolve(it.name() + ".zip"));
        List<String> replaced =
                parsed.matchedOptions().stream().map(OptionSpec::longestName).toList();
        return saved.map(it -> new ReplayFlags(List.of(it.origin().hunt()))
                        .with(it.origin().flags()))
                .or(() -> simulatedRun().map(SavedRun::replayFlags))
                .flatMap(arguments -> ReplayPlace.of(finding, arguments.without(replaced), archive, err));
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

    private static List<String> givenFlags(ParseResult parsed, boolean forOtherFolder) {
        List<String> given = new ArrayList<>();
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            boolean namesFile = forOtherFolder && option.auxiliaryTypes()[0] == Path.class;
            if (option.arity().max() == 0) given.add(option.longestName());
            else
                for (String value : option.originalStringValues())
                    given.add(option.longestName() + "="
                            + (namesFile && Files.exists(Path.of(value))
                                    ? Path.of(value).toAbsolutePath()
                                    : value));
        }
        return given;
    }

    /** The arguments of the equivalent {@code run} command. */
    List<String> runArguments(ParseResult parsed) {
        List<String> arguments = savedFlags()
                .with(defaultFlags())
                .with(givenFlags(parsed, false))
                .words();
        for (int i = 1; i < arguments.size(); i++)
            if (arguments.get(i).contains("***"))
                throw new UsageError("the finding has " + arguments.get(i - 1) + " masked: give that option again");
        return arguments;
    }
}
