package hunt.corpus;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.finding.Rate;
import hunt.finding.ReleasedTitles;
import hunt.finding.Signature;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import kit.Skipped;
import kit.text.Json;
import search.Choices;

/**
 * A finding with the steps that replay it. Times are milliseconds since 1970.
 *
 * @param rate how often the steps have shown it
 * @param passes the replays that have passed since it was last seen, in all hunts
 * @param inLedger whether the ledger of the latest hunt excuses it
 * @param triedAt when it was last found or replayed
 */
public record KeptFinding(
        String title,
        Signature signature,
        Origin origin,
        String counterexample,
        List<String> steps,
        Rate rate,
        int passes,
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
     */
    public record Origin(List<String> files, int nodes, boolean simulated) {
        public static final Origin UNKNOWN = new Origin(List.of(), 0, false);
    }

    public KeptFinding {
        steps = List.copyOf(steps);
    }

    /** Adds the fields that files of earlier releases lack. */
    static void complete(ObjectNode json) {
        json.putIfAbsent(
                "signature",
                Json.MAPPER.valueToTree(ReleasedTitles.read(json.path("title").asText(), "")));
        json.putIfAbsent("origin", Json.MAPPER.valueToTree(Origin.UNKNOWN));
        json.putIfAbsent("inLedger", json.booleanNode(false));
        json.putIfAbsent("rate", Json.MAPPER.valueToTree(Rate.UNKNOWN));
        if (json.path("origin").path("seeds").asInt() > 0)
            json.withObjectProperty("origin").put("simulated", true);
    }

    boolean simulated() {
        return origin.simulated;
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

    /** The same after replays, of which the last has shown it. They add to its rate. */
    public KeptFinding recurred(int attempts, long now) {
        Rate measured = rate.plus(1, passes + attempts);
        return new KeptFinding(
                title, signature, origin, counterexample, steps, measured, 0, Status.KNOWN, inLedger, now, now);
    }

    /** The same after replays that have all passed. Those of a closed finding tell nothing about its rate. */
    public KeptFinding passed(int attempts, boolean isGone, long now) {
        if (status == Status.NO_LONGER_SEEN) return postponed(now);
        Status next = isGone ? Status.NO_LONGER_SEEN : status;
        return new KeptFinding(
                title, signature, origin, counterexample, steps, rate, passes + attempts, next, inLedger, seenAt, now);
    }

    /** The same after a replay that says nothing, so that others get their turn. */
    public KeptFinding postponed(long now) {
        return with(inLedger, now);
    }

    /** The same under today's ledger. It is a moment later, so that it wins a merge with its old copies. */
    public KeptFinding listed(boolean excused) {
        return with(excused, triedAt + 1);
    }

    private KeptFinding with(boolean excused, long tried) {
        return new KeptFinding(
                title, signature, origin, counterexample, steps, rate, passes, status, excused, seenAt, tried);
    }

    /** A sighting outweighs the miss of a hunt that did not know of it. An excused one hides none with other steps. */
    KeptFinding merge(KeptFinding other) {
        if (inLedger != other.inLedger && failsMerge() != other.failsMerge() && !steps.equals(other.steps))
            return failsMerge() ? this : other;
        return Collections.max(
                List.of(this, other),
                Comparator.comparingLong(KeptFinding::seenAt).thenComparingLong(KeptFinding::triedAt));
    }

    /** Throws {@link Skipped} if its steps are for a cluster of another size. */
    public void requireNodes(int nodes) {
        if (origin.nodes() > 0 && origin.nodes() != nodes) throw new Skipped("it needs " + origin.nodes() + " nodes");
    }
}
