package hunt.corpus;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.finding.ReleasedTitles;
import hunt.finding.Signature;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import kit.text.Json;
import search.Choices;

/**
 * A finding with the steps that replay it. Times are milliseconds since 1970.
 *
 * @param inLedger whether the ledger of the latest hunt excuses it
 * @param triedAt when it was last found or replayed
 */
public record KeptFinding(
        String title,
        Signature signature,
        Origin origin,
        String counterexample,
        List<String> steps,
        Status status,
        boolean inLedger,
        long seenAt,
        long triedAt) {
    public enum Status {
        NEW,
        KNOWN,
        NO_LONGER_SEEN;

        public String label() {
            return Choices.word(this).replace('-', ' ');
        }
    }

    /**
     * What was hunted, beyond the names of the case and the target.
     *
     * @param files the user's driver and case, from the root of their project
     * @param nodes 0 if that is not known
     * @param seeds how many must pass before a simulated finding is no longer seen; 0 for one in real time
     */
    public record Origin(List<String> files, int nodes, int seeds) {
        public static final Origin UNKNOWN = new Origin(List.of(), 0, 0);
    }

    public KeptFinding {
        steps = List.copyOf(steps);
    }

    /** Adds the fields that a file of release 1.2 lacks. */
    static void complete(ObjectNode json) {
        json.putIfAbsent(
                "signature",
                Json.MAPPER.valueToTree(ReleasedTitles.read(json.path("title").asText(), "")));
        json.putIfAbsent("origin", Json.MAPPER.valueToTree(Origin.UNKNOWN));
        json.putIfAbsent("inLedger", json.booleanNode(false));
    }

    boolean simulated() {
        return origin.seeds > 0;
    }

    /** Findings with the same identity share a file. */
    String identity() {
        return title + String.join("\n", origin.files) + (simulated() ? "\nsimulated" : "");
    }

    /** Whether it fails a merge. */
    boolean failsMerge() {
        return status != Status.NO_LONGER_SEEN && !inLedger;
    }

    public String label() {
        return status.label() + (inLedger && status != Status.NO_LONGER_SEEN ? ", in the ledger" : "");
    }

    /** The same after a replay. */
    public KeptFinding replayed(Status result, long now) {
        return with(result, inLedger, result == Status.KNOWN ? now : seenAt, now);
    }

    /** The same after a replay that says nothing, so that others get their turn. */
    public KeptFinding postponed(long now) {
        return with(status, inLedger, seenAt, now);
    }

    /** The same under today's ledger. It is a moment later, so that it wins a merge with its old copies. */
    public KeptFinding listed(boolean excused) {
        return with(status, excused, seenAt, triedAt + 1);
    }

    private KeptFinding with(Status next, boolean excused, long seen, long tried) {
        return new KeptFinding(title, signature, origin, counterexample, steps, next, excused, seen, tried);
    }

    /** A sighting outweighs the miss of a hunt that did not know of it. An excused one hides none with other steps. */
    KeptFinding merge(KeptFinding other) {
        if (inLedger != other.inLedger && failsMerge() != other.failsMerge() && !steps.equals(other.steps))
            return failsMerge() ? this : other;
        return Collections.max(
                List.of(this, other),
                Comparator.comparingLong(KeptFinding::seenAt).thenComparingLong(KeptFinding::triedAt));
    }
}
