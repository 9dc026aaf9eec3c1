package hunt.finding;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Changes to a simulated run. Only the simulator knows them, so the run stays identical up to the first one. Steps are
 * counted from 0, through all rounds.
 *
 * @param stepLimit the number of steps after which the round heals and checks, and the run ends
 */
public record Edits(List<Branch> branches, List<Integer> skippedSteps, int stepLimit) {
    public static final Edits NONE = new Edits(List.of(), List.of(), Integer.MAX_VALUE);

    /** From this virtual time on, the simulator draws from another seed. */
    public record Branch(long atNanos, long seed) {}

    /** Later branches are dropped, since the run no longer gets to their states. */
    public Edits branching(long atNanos, long seed) {
        Stream<Branch> earlier = branches.stream().filter(it -> it.atNanos < atNanos);
        return new Edits(
                Stream.concat(earlier, Stream.of(new Branch(atNanos, seed))).toList(), skippedSteps, stepLimit);
    }

    public Edits skipping(Collection<Integer> steps) {
        return new Edits(
                branches, Stream.concat(skippedSteps.stream(), steps.stream()).toList(), stepLimit);
    }

    public Edits endingAfter(int steps) {
        return new Edits(branches, skippedSteps, Math.min(stepLimit, steps));
    }
}
