package history;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Locale;
import java.util.Objects;

/**
 * One answered write as a client saw it (docs/contracts/object-store.md#traces).
 *
 * <p>Only native PUT 201/200 and DELETE 204/200 become events. A repeated DELETE has no kind of its own and is not
 * legal in a trace: it makes no further generation, so leave it out.
 *
 * @param kind what was answered
 * @param path path of the object, as the server names it (normalised); any text
 * @param writeId the write id sent, or an {@code auto-...} name when none was sent; any text
 * @param etag etag of the value, or {@link #NO_ETAG} for a delete
 * @param generation generation answered, for a delete the one read from its tombstone; 0 or more
 * @param committedReplicas how many replicas the server says hold the write; 1 or more
 * @param quorumReached whether the write was answered as a success
 * @param fromCache whether the answer was {@code idempotent_replay:true}
 */
public record TraceEvent(Kind kind, String path, String writeId, String etag, long generation, int committedReplicas,
    boolean quorumReached, boolean fromCache) {

    /** What stands in place of an etag where there is no value. */
    public static final String NO_ETAG = "none";

    /** Kinds of event; the trace file has them in lower case. */
    public enum Kind {
        /** A PUT that made a new generation. */
        PUT,
        /** A PUT answered with {@code idempotent_replay:true}. */
        PUT_RETRY,
        /** A DELETE that made a tombstone. */
        DELETE;

        /** The word for this kind in trace files and in TLA+. */
        @JsonValue public String word() { return name().toLowerCase(Locale.ROOT); }
    }

    /**
     * Checks that each key has a value that it can have; {@link TraceReplay} says whether it is legal where it stands.
     *
     * @throws IllegalArgumentException if the generation is negative or no replica committed
     * @throws NullPointerException if a text or the kind is missing
     */
    public TraceEvent {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(path, "path");
        Objects.requireNonNull(writeId, "write_id");
        Objects.requireNonNull(etag, "etag");
        if (generation < 0) throw new IllegalArgumentException("generation is " + generation + ", expected 0 or more");
        if (committedReplicas < 1)
            throw new IllegalArgumentException("committed_replicas is " + committedReplicas + ", expected 1 or more");
    }

    /** A PUT answered 201. A write id of null or blank means that none was sent. */
    public static TraceEvent put(String path, String writeId, String etag, long generation, int committedReplicas) {
        String id = named(writeId, "auto-put-g", generation);
        return new TraceEvent(Kind.PUT, path, id, etag, generation, committedReplicas, true, false);
    }

    /** A PUT answered 200 with {@code idempotent_replay:true}; such an answer needs the write id it repeats. */
    public static TraceEvent putRetry(String path, String writeId, String etag, long generation,
        int committedReplicas) {
        return new TraceEvent(Kind.PUT_RETRY, path, writeId, etag, generation, committedReplicas, true, true);
    }

    /**
     * A DELETE answered 204 or 200. A write id of null or blank means that none was sent.
     *
     * @param generation generation of the tombstone, read back from the internal heads
     * @param writeQuorum W; the answer to a DELETE does not say how many replicas committed
     */
    public static TraceEvent delete(String path, String writeId, long generation, int writeQuorum) {
        String id = named(writeId, "auto-delete-g", generation);
        return new TraceEvent(Kind.DELETE, path, id, NO_ETAG, generation, writeQuorum, true, false);
    }

    /** The same event with another generation: a seeded defect for the self-test of a case. */
    public TraceEvent withGeneration(long other) {
        return new TraceEvent(kind, path, writeId, etag, other, committedReplicas, quorumReached, fromCache);
    }

    /** One line for reports: the event with everything that decides whether it is legal. */
    public String summary() {
        return "%s of %s, write id %s, generation %d, etag %s, committed %d%s%s".formatted(
                kind.word(), quoted(path), quoted(writeId), generation, etag, committedReplicas,
                quorumReached ? "" : ", no quorum", fromCache ? ", from cache" : "");
    }

    private static String named(String writeId, String automatic, long generation) {
        return writeId == null || writeId.isBlank() ? automatic + generation : writeId;
    }

    private static String quoted(String text) { return TextNode.valueOf(text).toString(); }
}
