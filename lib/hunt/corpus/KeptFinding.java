package hunt.corpus;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import search.Choices;

/**
 * A finding with the steps that replay it. Times are milliseconds since 1970.
 *
 * @param triedAt when it was last found or replayed
 */
public record KeptFinding(
        String title, String counterexample, List<String> steps, Status status, long seenAt, long triedAt) {
    public enum Status {
        NEW,
        KNOWN,
        NO_LONGER_SEEN;

        public String label() {
            return Choices.word(this).replace('-', ' ');
        }
    }

    public KeptFinding {
        steps = List.copyOf(steps);
    }

    /** The same after a replay. */
    public KeptFinding replayed(Status result, long now) {
        return new KeptFinding(title, counterexample, steps, result, result == Status.KNOWN ? now : seenAt, now);
    }

    /** The same after a replay that says nothing, so that others get their turn. */
    public KeptFinding postponed(long now) {
        return new KeptFinding(title, counterexample, steps, status, seenAt, now);
    }

    /** A sighting outweighs the miss of a hunt that did not know of it. */
    KeptFinding merge(KeptFinding other) {
        return Collections.max(
                List.of(this, other),
                Comparator.comparingLong(KeptFinding::seenAt).thenComparingLong(KeptFinding::triedAt));
    }
}
