package simulation.editing;

import hunt.execution.StepGate;
import hunt.finding.Edits;
import hunt.finding.StoryEvent;
import hunt.runs.RunLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;
import simulation.kernel.Kernel;
import simulation.threads.Holds;

/** The simulator's side of {@link Edits} and of {@link StepGate}, for one run. */
public final class RunEditor {
    private final Kernel kernel;
    private final RunDetails details;
    private final List<RunLog.Step> steps = new ArrayList<>();
    private Edits edits = Edits.NONE;
    private long beganNanos;
    private int nextStep;

    public RunEditor(Kernel kernel) {
        this.kernel = kernel;
        details = new RunDetails(kernel);

        kernel.serve(StepGate.SERVICE, (_, verb, arguments) -> answer(verb, arguments));
    }

    /** Is called at the checkpoint. A repeated warm-up may have come before. */
    public void begin(Edits given) {
        edits = given;
        beganNanos = kernel.now();
        nextStep = 0;
        steps.clear();
        for (Edits.Branch branch : edits.branches())
            kernel.clock().atInBackground(StoryTime.nanos(branch.atMs()), () -> kernel.reseed(branch.seed()));
        kernel.get(Holds.class).drop(Set.copyOf(edits.droppedPreemptions())::contains);
        edits.recorded().forEach(details::record);
    }

    private String answer(String verb, String arguments) {
        if (verb.equals(StepGate.NEXT)) return String.valueOf(admitsNextStep());
        details.number(
                StringUtils.substringBefore(arguments, " "),
                Integer.parseInt(StringUtils.substringAfter(arguments, " ")));
        return "";
    }

    private boolean admitsNextStep() {
        int number = nextStep++;
        if (edits.skips(number)) return false;
        steps.add(new RunLog.Step(number, StoryTime.millis(kernel.now())));
        return true;
    }

    public RunLog log() {
        List<RunLog.Hold> holds = kernel.get(Holds.class).list().stream()
                .filter(it -> it.atNanos() >= beganNanos)
                .map(it -> new RunLog.Hold(it.id(), StoryTime.periodOf(it), it.place()))
                .toList();
        List<StoryEvent> events =
                edits.recorded().stream().flatMap(details::events).toList();
        return new RunLog(List.copyOf(steps), holds, events);
    }
}
