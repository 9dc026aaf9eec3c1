package hunt.simulated.editing;

import hunt.execution.StepGate;
import hunt.finding.Edits;
import hunt.finding.StoryEvent;
import hunt.runs.RunLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.commons.lang3.StringUtils;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.net.MessageLoops;
import simulation.net.Network;
import simulation.threads.Holds;

/** The simulator's side of {@link Edits} and of {@link StepGate}, for one run. */
public final class RunEditor {
    /** An episode takes at most so many after the time is over. A round that has just begun needs some. */
    private static final int CLOSING_STEPS = 10;

    private final Kernel kernel;
    private final RunDetails details;
    private final NodeActivity activity;
    private final UnsyncedChanges unsynced;
    private final NodeStacks stacks;
    private final MessageLoops loops;
    private final List<RunLog.Step> steps = new ArrayList<>();
    private Edits edits = Edits.NONE;
    private BooleanSupplier isTimeOver = () -> false;
    private long beganNanos;
    private long beganCalls;
    private int nextStep;

    public RunEditor(Kernel kernel) {
        this.kernel = kernel;
        details = new RunDetails(kernel);
        activity = new NodeActivity(kernel, details::name);
        unsynced = new UnsyncedChanges(kernel, details::name);
        stacks = new NodeStacks(kernel, details::name);
        loops = new MessageLoops(kernel.get(Network.class), kernel.clock());

        kernel.serve(StepGate.SERVICE, (_, verb, arguments) -> answer(verb, arguments));
    }

    /** Is called at the checkpoint. A repeated warm-up may have come before. */
    public void begin(Edits given) {
        edits = given;
        beganNanos = kernel.now();
        beganCalls = kernel.trace().calls();
        nextStep = 0;
        steps.clear();
        for (Edits.Branch branch : edits.branches())
            kernel.clock().atInBackground(StoryTime.nanos(branch.atMs()), () -> kernel.reseed(branch.seed()));
        kernel.get(Holds.class).drop(Set.copyOf(edits.droppedPreemptions())::contains);
        edits.recorded().forEach(details::record);
        boolean observes = edits.observedUntilMs() != 0;
        if (observes || !edits.addedSyncs().isEmpty()) unsynced.begin(edits.addedSyncs(), observes);
        if (!observes) return;
        kernel.onSwitch(activity);
        stacks.begin(StoryTime.nanos(edits.observedUntilMs()));
    }

    /** A drawn run ends its steps soon after the condition holds. That becomes one of its {@link #edits}. */
    public void endFaultsWhen(BooleanSupplier condition) {
        isTimeOver = condition;
    }

    /** The edits that repeat this run. */
    public Edits edits() {
        return edits;
    }

    public int stepsTaken() {
        return steps.size();
    }

    private String answer(String verb, String arguments) {
        return switch (verb) {
            case StepGate.NEXT -> String.valueOf(admitsNextStep(arguments));
            case StepGate.GOES_ON -> String.valueOf(goesOn());
            case StepGate.DRAWN -> String.valueOf(endDraw());
            case StepGate.CALLS -> String.valueOf(kernel.trace().calls() - beganCalls);
            case StepGate.NODE_CALLS -> String.valueOf(callsOfBusiestNode());
            case StepGate.NODE -> numberNode(arguments);
            case StepGate.WATCH_LOOPS -> watchLoops(arguments);
            case StepGate.HEAL -> beginHeal();
            default -> throw new IllegalArgumentException("there is no verb " + verb);
        };
    }

    /** The question has a step number of its own, so that a replay refuses the same one. */
    private boolean goesOn() {
        int number = nextStep++;
        if (isTimeOver.getAsBoolean()) edits = edits.skippingFrom(number);
        return number < edits.stepLimit();
    }

    private boolean endDraw() {
        boolean isWhole = goesOn();
        isTimeOver = () -> false;
        return isWhole;
    }

    private long callsOfBusiestNode() {
        return kernel.nodes().stream()
                .filter(node -> !node.equals(kernel.defaultNode()))
                .mapToLong(node -> node.processes().stream()
                        .flatMap(process -> process.threads().stream())
                        .mapToLong(SimThread::calls)
                        .sum())
                .max()
                .orElse(0);
    }

    private String numberNode(String arguments) {
        details.number(
                StringUtils.substringBefore(arguments, " "),
                Integer.parseInt(StringUtils.substringAfter(arguments, " ")));
        return "";
    }

    private String watchLoops(String node) {
        loops.watch(node);
        return "";
    }

    private String beginHeal() {
        loops.reset();
        return "";
    }

    private boolean admitsNextStep(String text) {
        int number = nextStep++;
        if (isTimeOver.getAsBoolean()) edits = edits.skippingFrom(number + CLOSING_STEPS);
        kernel.restartStreamsAt(number);
        if (edits.skips(number)) return false;
        loops.reset();
        steps.add(new RunLog.Step(number, StoryTime.millis(kernel.now()), text));
        return true;
    }

    public RunLog log() {
        List<RunLog.Hold> holds = kernel.get(Holds.class).list().stream()
                .filter(it -> it.atNanos() >= beganNanos)
                .map(it -> new RunLog.Hold(it.id(), StoryTime.periodOf(it), it.place()))
                .toList();
        List<StoryEvent> events =
                edits.recorded().stream().flatMap(details::events).toList();
        var observed = new RunLog.Observations(activity.list(), unsynced.lost(), stacks.crash(), stacks.waits());
        return new RunLog(List.copyOf(steps), holds, events, observed, loops.hasSlowed());
    }
}
