package hunt.execution;

import hunt.Round;
import hunt.finding.StoryOperation;
import hunt.steps.Script;
import hunt.steps.TakenStep;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.SetupError;
import search.Choices;

/** The plan of a round, and what has happened in it. {@link Round} is the view that workloads get. */
public final class RoundState {
    private final int number;
    private final long seed;
    private final Choices choices;
    private final StepRunner runner;
    private final RoundPlan plan;
    private final List<TakenStep> steps = new CopyOnWriteArrayList<>();
    private final Map<String, Round.HistoryWriter> histories = new ConcurrentHashMap<>();
    private final List<Supplier<Stream<StoryOperation>>> operations = new CopyOnWriteArrayList<>();
    private boolean applied;
    private volatile boolean skipsSteps;

    public RoundState(int number, long seed, Choices choices, StepRunner runner, RoundPlan plan) {
        this.number = number;
        this.seed = seed;
        this.choices = choices;
        this.runner = runner;
        this.plan = plan;
    }

    public String name() {
        return "r" + number;
    }

    public long seed() {
        return seed;
    }

    public Choices choices() {
        return choices;
    }

    public StepRunner runner() {
        return runner;
    }

    public RoundPlan plan() {
        return plan;
    }

    public List<TakenStep> steps() {
        return steps;
    }

    public Map<String, Round.HistoryWriter> histories() {
        return histories;
    }

    public void applyFaults() {
        if (applied) throw new SetupError("a round has one schedule: call applyFaults() once");
        applied = true;
        try (var _ = new LinkDelay(runner.control().deployment, choices)) {
            runner.run(plan, steps, this::skipsSteps);
        }
    }

    public boolean wasApplied() {
        return applied;
    }

    public void skipRemainingSteps() {
        skipsSteps = true;
    }

    public boolean skipsSteps() {
        return skipsSteps;
    }

    public void offerOperations(Supplier<Stream<StoryOperation>> source) {
        operations.add(source);
    }

    public List<StoryOperation> operations() {
        return operations.stream().flatMap(Supplier::get).toList();
    }

    public void forgetHistories() {
        histories.clear();
        operations.clear();
    }

    public boolean canRepeat() {
        return runner.control().target.isReusable() && runner.damaged().isEmpty();
    }

    public Script.Part saved() {
        return new Script.Part(
                choices.chosen(), steps.stream().map(TakenStep::saved).toList());
    }
}
