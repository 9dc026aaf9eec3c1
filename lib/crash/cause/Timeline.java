package crash.cause;

import com.google.common.collect.MapMaker;
import crash.record.Event;
import crash.state.CrashState;
import crash.state.Run;
import disk.CrashKind;
import disk.FileOp;
import disk.Image;
import disk.Loss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import kit.text.Secrets;

/** The events of all earlier runs up to their crashes, followed by all events of one run. */
public final class Timeline {
    static final String ACKNOWLEDGEMENT = "acknowledgement";

    /** A timeline must not refer to its run, which would keep the entry alive. */
    private static final Map<Run<?>, Timeline> CACHE = new MapMaker().weakKeys().makeMap();

    private final List<Step> steps = new ArrayList<>();
    /** The calls since the last power loss, by the step of their disk. */
    private final Map<Long, Step> calls = new HashMap<>();

    private final Map<String, String> filePatterns = new ConcurrentHashMap<>();
    private final int start;

    private Timeline(Run<?> run) {
        int index = 0;
        if (run.origin().isPresent()) {
            for (CrashState<?> earlier : run.origin().get().chain()) {
                append(index++, earlier.run().recording().events().subList(0, earlier.position() + 1));
                if (earlier.crash().kind() != CrashKind.KILL) calls.clear();
            }
        }
        start = steps.size();
        append(index, run.recording().events());
    }

    public static Timeline of(Run<?> run) {
        return CACHE.computeIfAbsent(run, Timeline::new);
    }

    private void append(int run, List<Event> events) {
        String activity = "";
        for (int position = 0; position < events.size(); position++) {
            Event event = events.get(position);
            if (event instanceof Event.Mark mark) activity = mark.activity();
            var step = new Step(steps.size(), run, position, event, activity, pattern(event));
            steps.add(step);
            if (step.isCall()) calls.put(event.disk().step(), step);
        }
    }

    private String pattern(Event event) {
        return switch (event) {
            // settings decide whether a file is mapped
            case Event.Call call ->
                (call.op() instanceof FileOp.Write ? "write" : call.name()) + " " + filePattern(call.path());
            case Event.Mark mark -> mark.acknowledges() ? ACKNOWLEDGEMENT : "";
            case Event.Output _ -> ACKNOWLEDGEMENT;
        };
    }

    String filePattern(String path) {
        // a secret without its digits could no longer be masked
        return filePatterns.computeIfAbsent(path, _ -> FilePattern.of(Secrets.mask(path)));
    }

    public List<Step> steps() {
        return Collections.unmodifiableList(steps);
    }

    /** The step at a position of the last run. */
    public Step at(int position) {
        return steps.get(start + position);
    }

    /** The steps from one to another, both inclusive. */
    List<Step> between(Step first, Step last) {
        return steps().subList(first.number(), last.number() + 1);
    }

    /** The first step of the system call at this position. */
    Step callAt(int position) {
        int first = position;
        while (at(first).continues()) first--;
        return at(first);
    }

    /** The positions of the last run at which a kill leaves other files or promises than at the one before. */
    List<Integer> crashPoints() {
        List<Integer> points = new ArrayList<>(List.of(0));
        int last = steps.getLast().position();
        for (int position = 1; position <= last; position++) {
            if (position < last && at(position + 1).continues()) continue;
            Step step = at(position);
            Image before = at(points.getLast()).visible();
            Image after = step.visible();
            if (!step.isCall() || after.hash() != before.hash() || after.stampsHash() != before.stampsHash())
                points.add(position);
        }
        return points;
    }

    /** The call of a loss; none if it preceded the recordings. */
    Optional<LostCall> callOf(Loss loss) {
        return Optional.ofNullable(calls.get(loss.step())).map(step -> new LostCall(step, loss.op(), loss.partial()));
    }

    /** The calls that a crash undid, in their order. They may be those of a run that was killed earlier. */
    public static List<LostCall> lostBy(CrashState<?> state) {
        Timeline timeline = of(state.run());
        return CrashVariants.losses(state).stream()
                .flatMap(loss -> timeline.callOf(loss).stream())
                .toList();
    }
}
