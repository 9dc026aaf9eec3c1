package hunt.finding;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.stream.Stream;

/**
 * Changes to a simulated run. Only the simulator knows them, so the run stays identical up to the first one. Times are
 * virtual milliseconds since 1970, as in a {@link Story}.
 *
 * @param skippedSteps are counted from 0, through all rounds
 * @param stepLimit the number of the step from which all are skipped
 * @param recorded the periods whose messages and threads are recorded, which does not change the run
 * @param addedSyncs the kinds of change that are synced, although the program does not do so. Older files
 *     lack this field and the next
 * @param observedUntilMs if not 0, the activities of the nodes are noted, and their threads at this time. That does
 *     not change the run either
 */
public record Edits(
        List<Branch> branches,
        List<Integer> skippedSteps,
        int stepLimit,
        List<String> droppedPreemptions,
        List<Period> recorded,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> addedSyncs,
        long observedUntilMs) {
    public static final Edits NONE =
            new Edits(List.of(), List.of(), Integer.MAX_VALUE, List.of(), List.of(), List.of(), 0);

    /** The simulator draws from another seed after this time. */
    public record Branch(long atMs, long seed) {}

    public record Period(long fromMs, long toMs) {
        public boolean overlaps(Period other) {
            return fromMs <= other.toMs && other.fromMs <= toMs;
        }
    }

    /** Later branches are dropped, since the run no longer gets to their states. */
    public Edits branching(long atMs, long seed) {
        List<Branch> earlier = branches.stream().filter(it -> it.atMs < atMs).toList();
        return new Edits(
                both(earlier, List.of(new Branch(atMs, seed))),
                skippedSteps,
                stepLimit,
                droppedPreemptions,
                recorded,
                addedSyncs,
                observedUntilMs);
    }

    public Edits skipping(List<Integer> steps) {
        return new Edits(
                branches,
                both(skippedSteps, steps),
                stepLimit,
                droppedPreemptions,
                recorded,
                addedSyncs,
                observedUntilMs);
    }

    public Edits skippingFrom(int step) {
        return new Edits(
                branches,
                skippedSteps,
                Math.min(stepLimit, step),
                droppedPreemptions,
                recorded,
                addedSyncs,
                observedUntilMs);
    }

    public Edits dropping(List<String> preemptions) {
        return new Edits(
                branches,
                skippedSteps,
                stepLimit,
                both(droppedPreemptions, preemptions),
                recorded,
                addedSyncs,
                observedUntilMs);
    }

    public Edits recording(Period period) {
        return new Edits(
                branches, skippedSteps, stepLimit, droppedPreemptions, List.of(period), addedSyncs, observedUntilMs);
    }

    public Edits syncing(List<String> kinds) {
        return new Edits(
                branches,
                skippedSteps,
                stepLimit,
                droppedPreemptions,
                recorded,
                both(addedSyncs, kinds),
                observedUntilMs);
    }

    public Edits observingUntil(long atMs) {
        return new Edits(branches, skippedSteps, stepLimit, droppedPreemptions, recorded, addedSyncs, atMs);
    }

    public boolean skips(int step) {
        return step >= stepLimit || skippedSteps.contains(step);
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
