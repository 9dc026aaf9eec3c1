package hunt.execution;

import deploy.Deployment;
import fault.kinds.FaultHandle;
import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.coverage.Coverage;
import hunt.finding.StoryEvent;
import hunt.steps.TakenStep;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kit.Case;
import search.ScheduleStep;

/**
 * The active faults {@linkplain Trait#IN_BACKGROUND in the background}. They outlast {@code recover}, since many races
 * come just after a recovery. They must be ended before the cluster owes any progress.
 */
final class BackgroundFaults {
    private final Case c;
    private final Deployment deployment;
    private final Coverage coverage;
    private final EventLog events;
    private final List<Active> active = new CopyOnWriteArrayList<>();
    private final List<Active> ofRound = new CopyOnWriteArrayList<>();

    private record Active(
            FaultKind kind,
            List<Integer> nodes,
            TakenStep origin,
            long sinceMs,
            FaultHandle handle,
            Consumer<String> endEvent) {
        boolean hasHit() {
            return handle.miss().isEmpty();
        }
    }

    BackgroundFaults(Case c, Deployment deployment, Coverage coverage, EventLog events) {
        this.c = c;
        this.deployment = deployment;
        this.coverage = coverage;
        this.events = events;
    }

    /** It replaces an earlier fault of this kind on the same nodes. */
    void begin(FaultKind kind, ScheduleStep step, TakenStep origin) {
        if (kind.unavailable(deployment, step).isPresent()) return;
        List<Integer> nodes = kind.syntax().nodes(step);
        end(it -> it.kind.equals(kind) && it.nodes.equals(nodes));
        FaultHandle handle = kind.apply(c, deployment, step);
        origin.begin();
        Consumer<String> endEvent =
                events.begin(System.currentTimeMillis(), StoryEvent.Kind.BACKGROUND_FAULT, nodes, step.toString());
        active.add(new Active(kind, nodes, origin, coverage.requests.elapsedMs(), handle, endEvent));
        ofRound.add(active.getLast());
    }

    void endAll() {
        end(_ -> true);
    }

    private void end(Predicate<Active> selected) {
        for (Active fault : active.stream().filter(selected).toList()) {
            active.remove(fault);
            fault.handle.undo();
            Optional<String> remark = fault.hasHit() ? fault.handle.heldAt() : Optional.of("missed");
            fault.endEvent.accept(remark.map(it -> " (" + it + ")").orElse(""));
            fault.origin.end(fault.hasHit());
            if (fault.hasHit()) coverage.faultHit(fault.kind.name(), fault.sinceMs);
        }
    }

    boolean isEmpty() {
        return active.isEmpty();
    }

    void roundBegins() {
        ofRound.clear();
    }

    /** A fault on threads also counts as a pause. A brief one on a connection must not pass for a partition. */
    Stream<String> namesOfRound() {
        return ofRound.stream()
                .filter(Active::hasHit)
                .map(Active::kind)
                .flatMap(kind -> Stream.concat(
                        Stream.of(kind.name()),
                        kind.description().plainKind().filter(_ -> kind.has(Trait.ON_THREADS)).stream()));
    }
}
