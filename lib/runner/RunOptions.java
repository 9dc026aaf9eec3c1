package runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Gate;
import kit.Header;
import kit.HuntOptions;
import kit.On;
import kit.Options;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.UsageError;
import kit.cli.OptionsShown;
import kit.cli.SystemNames;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line of run_all.java: which cases, how to run them, and the options that every case takes. */
public final class RunOptions {
    private static final int FURTHER_PER_CORE = 2;
    private static final int ATTEMPTS_TO_ACCEPT = 3;
    List<String> words = new ArrayList<>();
    @Option(names = "--case-prefix", paramLabel = "P", description = "only files whose name begins with P, such as 01 or 013_s3")
    String casePrefix;
    @Option(names = "--tags", paramLabel = "A,B", split = ",", description = "only cases with one of these tags")
    List<String> tags = new ArrayList<>();
    @Option(names = "--system", paramLabel = "A,B", split = ",", description = "only cases of these systems, such as key-value or log")
    List<String> systems = new ArrayList<>();
    @Option(names = "--all-cases", description = "in a project with a build, also select the cases that do not test it")
    boolean allCases;
    @Option(names = "--failed", description = "only cases that failed last time or have not run yet")
    boolean failed;
    @Option(names = "--shard", paramLabel = "K/N", description = "only the Kth of N shards of similar duration (expected/durations.json); a hunt runs in each, with another seed", converter = Shard.Converter.class)
    Shard shard;
    @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "text",
        description = "text, or json: one line per event on standard output, and the text on standard error")
    String format;
    @Option(names = "--jobs", paramLabel = "N", description = "cases to run in parallel (default: one per core, and more while CPUs are idle)")
    Integer jobs;
    @Option(names = "--fail-fast", description = "start no further case after one that failed")
    boolean failFast;
    @Option(names = "--retries", paramLabel = "N", description = "retry a failed case up to N times, unless it saw a wrong result; a case that then passes is FLAKY")
    int retries;
    @Option(names = "--repeat", paramLabel = "N", description = "run every case N times", defaultValue = "1")
    int repeat;
    @Option(names = "--until-fail", description = "repeat the cases until one fails, at most --repeat times")
    boolean untilFail;
    @Option(names = "--min", paramLabel = "N", description = "fail when fewer than N cases were checked (default: fail when a named case is skipped, or all are)")
    Integer minimum;
    @Option(names = "--record-durations",
        description = "write the durations and CPU times of passing cases to expected/, for --shard and the scheduler")
    boolean recordDurations;
    @Option(names = "--accept", description = "retry failed cases twice and add their failures to the target's ledger, so that only new ones are red")
    boolean accept;
    @Option(names = "--watch", description = "run again whenever a selected case, lib/, the reference server, the binary or the driver is saved, until Ctrl-C")
    boolean watch;
    @Mixin
    Options options = new Options();

    private List<String> systemFolders() {
        return systems.stream().map(String::strip).map(SystemNames::folder).toList();
    }

    /** The options that {@code --help} shows: those of all cases, and of the systems that {@code --system} names. */
    OptionsShown shown() { return OptionsShown.of(TestedSystems.all().stream().filter(s -> systemFolders().contains(s.name())).toList(), tags.stream().map(String::strip).toList()); }

    boolean printsJson() { return format.equals("json"); }

    int lanes() { return jobs != null ? jobs : sharesNodes() ? 1 : Runtime.getRuntime().availableProcessors(); }

    /** Whether one case could break the nodes that another one judges. */
    private boolean sharesNodes() {
        return options.on().map(On::inContainers).orElse(options.driver().isPresent() && !options.at().isEmpty());
    }

    /** Lanes beyond those, for when the processors have time to spare. */
    int furtherLanes() {
        return jobs != null || sharesNodes() || options.on().isPresent() ? 0 : FURTHER_PER_CORE * lanes();
    }

    /** How often each case is run at most; {@link Integer#MAX_VALUE} for until it fails. */
    int rounds() { return untilFail && repeat == 1 ? Integer.MAX_VALUE : repeat; }

    /** @throws UsageError for numbers that make no sense */
    void requireSense() {
        if (!format.matches("text|json")) throw new UsageError("--format " + format + ": use text or json");
        if (lanes() < 1) throw new UsageError("--jobs " + jobs + ": at least 1");
        if (lanes() > 1 && options.on().filter(On::inContainers).isPresent())
            throw new UsageError("--jobs " + jobs + ": cases in containers would break each other's nodes");
        if (recordDurations && options.simulation().isOn())
            throw new UsageError("--record-durations does not work with --simulate: the durations are virtual");
        if (repeat < 1) throw new UsageError("--repeat " + repeat + ": at least 1");
        if (retries < 0) throw new UsageError("--retries " + retries + ": at least 0");
        if (accept) retries = Math.max(retries, ATTEMPTS_TO_ACCEPT - 1);
        if (minimum != null && minimum < 0) throw new UsageError("--min " + minimum + ": at least 0");
    }

    /** Why this case's gate keeps it from running; empty if it has none, or an open or unknown one. */
    Optional<String> shutGate(CaseFile file) {
        boolean isNamed = file.isOwn() || selection().names(file) || tags.contains(HuntOptions.TAG) && Hunts.isHunt(file);
        if (file.header().filter(Gate::sparesReference).filter(it -> file.isOwn() || isOnReference(it)).isPresent())
            return Optional.empty();
        return file.header().flatMap(Header::gate).flatMap(Gate::named).flatMap(gate -> gate.shutReason(options, isNamed));
    }

    private boolean isOnReference(Header header) { return options.target(header).equals(TestedSystem.REFERENCE); }

    Selection selection() {
        return new Selection(Selector.parse(words), Optional.ofNullable(casePrefix), tags.stream().map(String::strip).toList(), systemFolders());
    }
}
