package history;

import kit.verdict.RequestOutcome;

/**
 * A record that a client sent to a log, and what came of it.
 *
 * @param producer who sent it; its records of one partition are numbered in the order of sending
 * @param digest of its key, value and headers
 * @param offset where it was acknowledged; -1 unless {@link Outcome#ACKED}, and for one that a server acknowledged without telling where
 */
public record Append(String producer, long number, String partition, String digest, Outcome outcome, long offset)
    implements RequestOutcome.Source {
    public enum Outcome implements RequestOutcome.Source {
        /** Acknowledged by acks=all: it must be there, at its offset if that was told. */
        ACKED,
        /** The client or the server refused it for what it is: it must not be there. */
        REJECTED,
        /** Nobody knows: it may be there once. */
        UNKNOWN;

        @Override public RequestOutcome requestOutcome() {
            return this == UNKNOWN ? RequestOutcome.UNKNOWN : RequestOutcome.ANSWERED;
        }
    }

    @Override public RequestOutcome requestOutcome() { return outcome.requestOutcome(); }

    /** Stands in a header of the record, and so tells it from others with the same bytes. */
    public String id() { return producer + "/" + number; }

    /** Whether the acknowledgement told where: the second attempt of an idempotent client is answered without. */
    boolean placed() { return offset >= 0; }

    public boolean acked() { return outcome == Outcome.ACKED; }

    @Override public String toString() { return id() + " " + outcome + (acked() ? placed() ? " at " + offset : " without an offset" : ""); }
}
