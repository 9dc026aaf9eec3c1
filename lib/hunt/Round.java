package hunt;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kit.SetupError;
import nemesis.kinds.FaultKind;
import nemesis.kinds.FaultKinds;
import search.Choices;
import search.ScheduleStep;

/** One round of a hunt, as its workload sees it. */
public final class Round {
    private final int number;
    private final long seed;
    private final Choices choices;
    private final StepRunner runner;
    private final List<TakenStep> steps;
    private final Map<String, HistoryWriter> histories = new ConcurrentHashMap<>();
    private boolean applied;
    private volatile boolean skipsSteps;

    /** Writes what the clients have recorded so far. */
    @FunctionalInterface
    public interface HistoryWriter {
        void write(Path file) throws IOException;
    }

    Round(int number, long seed, Choices choices, StepRunner runner, List<TakenStep> steps) {
        this.number = number;
        this.seed = seed;
        this.choices = choices;
        this.runner = runner;
        this.steps = steps;
    }

    /** Differs among the rounds on one cluster, for the names of keys. */
    public String name() {
        return "r" + number;
    }

    public long seed() {
        return seed;
    }

    /** The workload's settings for this round. They are stored with a finding, and replayed. */
    public Choices choices() {
        return choices;
    }

    /** The names of its steps, such as {@code kill}. */
    public Set<String> faults() {
        return steps.stream().map(TakenStep::step).map(ScheduleStep::name).collect(Collectors.toSet());
    }

    /** Applies the round's faults. Returns when all are undone and the nodes answer again. */
    public void applyFaults() {
        if (applied) throw new SetupError("a round has one schedule: call applyFaults() once");
        applied = true;
        runner.run(steps, () -> skipsSteps);
    }

    /** Skips to the heal, for a workload that has a finding or cannot continue. Any thread may call it. */
    public void skipRemainingSteps() {
        skipsSteps = true;
    }

    /** Whether it has a full, failing or damaged disk, which a server may answer by an error or a crash. */
    public boolean hasFailingDisk() {
        return faults().stream().flatMap(name -> FaultKinds.find(name).stream()).anyMatch(FaultKind::excusesCrash);
    }

    /** Whether clients should hold back their writes now. Reads go on. */
    public boolean isIdle() {
        return runner.isIdle();
    }

    /** Whether the round only waits for a node to start, which needs the CPU more than the clients do. */
    public boolean awaitsSlowStart() {
        return runner.awaitsSlowStart();
    }

    /** The measured time that the cluster needs to serve again after a fault. */
    public Duration failoverTime() {
        return Duration.ofMillis(runner.failoverMs());
    }

    /** The nodes whose files were damaged. They need not serve, but what they serve must be right. */
    public Set<Integer> damagedNodes() {
        return runner.damaged();
    }

    /** Names a file that is written if the round has a new finding, or is undecided. */
    public void savesHistory(String fileName, HistoryWriter writer) {
        histories.put(fileName, writer);
    }

    Map<String, HistoryWriter> histories() {
        return histories;
    }

    List<TakenStep> steps() {
        return steps;
    }

    Script.Part saved() {
        return new Script.Part(
                choices.chosen(), steps.stream().map(TakenStep::saved).toList());
    }

    boolean wasApplied() {
        return applied;
    }
}
