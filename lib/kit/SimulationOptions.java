package kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.cli.TimeSpan;
import kit.simulated.Simulator;
import picocli.CommandLine.Option;

/** The options of simulated runs. */
public final class SimulationOptions {
    public static final String SIMULATE = "--simulate";
    public static final String REPLAY_OF = "--replay-of";
    public static final String SIMULATIONS = "--simulations";
    /** The further options. The simulated case does not see them. */
    public static final List<String> FLAGS =
            List.of("--pass-env", "--pcap", "--file-ops", "--stop-at", "--scheduler-seeds", REPLAY_OF, SIMULATIONS);

    /** A failed case runs under further scheduler seeds until it fails again, but under no more than these. */
    public static final int MAX_SEEDS_FOR_RATE = 5;

    private static final List<String> OUTSIDE_SERVERS =
            List.of("--at", "--on", "--redis-url", "--s3-endpoint", "--etcd-endpoints", "--iggy");
    /** Two checks of a driver, the run itself, its replay, and the runs for its rate. */
    private static final int USUAL_RUNS = 4 + MAX_SEEDS_FOR_RATE;

    private static final int USUAL_SCHEDULER_SEEDS = 20;

    @Option(names = SIMULATE, description = "run deterministically, in virtual time: a seed gives the same run")
    boolean simulate;

    @Option(
            names = "--pass-env",
            paramLabel = "NAME",
            split = ",",
            description = "pass a variable into the simulation that neither case nor driver names")
    List<String> variables = new ArrayList<>();

    @Option(names = "--pcap", description = "write all packets to data/messages.pcap in the case's folder")
    boolean pcap;

    @Option(names = "--file-ops", description = "list the file operations in data/file-ops.txt in the case's folder")
    boolean fileOperations;

    @Option(
            names = "--stop-at",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "stop at this virtual time, such as 12.5s, print the stacks, and let gdb attach")
    Duration stopAt;

    @Option(
            names = "--scheduler-seeds",
            paramLabel = "N",
            description =
                    "schedules that a replay tries if it cannot be exact (default: " + USUAL_SCHEDULER_SEEDS + ")")
    Integer schedulerSeeds;

    @Option(names = REPLAY_OF, hidden = true, description = "a saved simulation, given by the command replay")
    Path replayOf;

    @Option(names = SIMULATIONS, hidden = true, description = "parallel runs of a hunt, given by the runner")
    int simulations = Runtime.getRuntime().availableProcessors();

    public boolean isOn() {
        return simulate;
    }

    /** Whether the case is to be simulated, and this JVM is not. */
    boolean isPending() {
        return simulate && !Simulator.isInside();
    }

    public List<String> variables() {
        return variables;
    }

    public boolean capturesPackets() {
        return pcap;
    }

    public boolean listsFileOperations() {
        return fileOperations;
    }

    public Optional<Duration> stopAt() {
        return Optional.ofNullable(stopAt);
    }

    /** Whether an option asks for a look into one run. */
    public boolean inspects() {
        return pcap || fileOperations || stopAt != null;
    }

    /** The most runs that a hunt may simulate at once. */
    public int simulations() {
        return Math.max(1, simulations);
    }

    /** The passes that the user accepts as proof of a fix. */
    public Optional<Integer> schedulerSeeds() {
        return Optional.ofNullable(schedulerSeeds);
    }

    /** The runs of a case whose replay cannot be exact. */
    public int replaySeeds() {
        return schedulerSeeds().orElse(USUAL_SCHEDULER_SEEDS);
    }

    public Optional<Path> replayOf() {
        return Optional.ofNullable(replayOf);
    }

    /** The most runs that one verdict takes. Each has the case's timeout. */
    public int mostRuns() {
        if (!simulate) return 1;
        return USUAL_RUNS + (replayOf == null ? 0 : replaySeeds());
    }

    /** Whether this case has a file of its own, and no flag that conflicts with a simulation. */
    public static boolean suit(Case c) {
        return !c.run.sharesJvm()
                && Files.isRegularFile(c.header().file())
                && c.options().flagsGiven().stream()
                        .allMatch(flag -> conflictOf(flag).isEmpty());
    }

    void validate(List<String> givenFlags) {
        for (String flag : givenFlags) {
            if (!simulate && FLAGS.contains(flag)) throw new UsageError(flag + " needs " + SIMULATE);
            Optional<String> conflict = simulate ? conflictOf(flag) : Optional.empty();
            if (conflict.isPresent()) throw new UsageError(flag + " does not work with --simulate: " + conflict.get());
        }
        if (!givenFlags.contains("--scheduler-seeds")) return;
        if (replayOf == null) throw new UsageError("--scheduler-seeds applies only to the replay of a simulated run");
        if (schedulerSeeds < 2)
            throw new UsageError("--scheduler-seeds " + schedulerSeeds + ": one seed proves no fix");
    }

    private static Optional<String> conflictOf(String flag) {
        if (OUTSIDE_SERVERS.contains(flag))
            return Optional.of("a simulation reaches only local servers that it starts");
        if (flag.equals("--keep-running") || flag.equals("--pause-on-failure"))
            return Optional.of("no outside client reaches the servers; use --stop-at TIME");
        return Optional.empty();
    }
}
