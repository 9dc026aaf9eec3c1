package driver;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * A message queue of your own: {@code ./jbang run_all.java 701-749 --driver MyQueue.java} (docs/systems/queue.md).
 */
public interface QueueServer extends SessionServer {
    /** A consumer may keep a message this long. Set the server's visibility time-out to it, if it has one. */
    Duration HOLD = Duration.ofSeconds(5);

    /** Optional promises; docs/contracts/queue.md has the clauses of each. */
    enum Feature {
        SYNCS,
        MARKS_REDELIVERY,
        HEARTBEATS,
        DEAD_LETTERS,
        TIME_TO_LIVE,
        LENGTH_LIMIT,
        BLOCKS_WHEN_FULL,
        PRIORITIES,
        TRANSACTIONS,
        LIVE_SETTINGS
    }

    /** The settings of one queue; 0 and the empty name mean none. Dead letters go to a queue that is declared first. */
    record Settings(int maxLength, long ttlMs, int maxDeliveries, String deadLetters) {
        public static final Settings NONE = new Settings(0, 0, 0, "");
    }

    /** The reason for which a message became a dead letter. */
    enum Reason {
        NONE,
        EXPIRED,
        TOO_MANY_DELIVERIES
    }

    /** A message as a consumer gets it. */
    @SuppressWarnings("ArrayRecordComponent") // client libraries hand out arrays, and no case compares two deliveries
    record Delivery(byte[] body, boolean redelivered, Reason reason) {
        public Delivery(byte[] body, boolean redelivered) {
            this(body, redelivered, Reason.NONE);
        }
    }

    @Override
    Client connect(Place node) throws Exception;

    @Override
    default Set<Feature> features() {
        return Set.of();
    }

    /** One connection. It holds at most one message at a time, and sends nothing twice by itself. */
    interface Client extends AnyClient {
        /** Creates a durable queue, or gives these settings to one that exists. */
        default void declare(String queue, Settings settings) throws Exception {}

        /** Returns once the server has confirmed the message; throws {@link Refused} when the queue is full. */
        void send(String queue, byte[] body) throws Exception;

        /** Takes the next message without acknowledging it. It may wait for one, up to a second. */
        Optional<Delivery> receive(String queue) throws Exception;

        /** Acknowledges the message that was received last. */
        void ack() throws Exception;

        /** Gives the message that was received last back to its queue. */
        void giveBack() throws Exception;

        /** As {@link #send}, with the highest priority. */
        default void sendUrgent(String queue, byte[] body) throws Exception {
            throw new UnsupportedOperationException("sendUrgent()");
        }

        /** From now on, this client's sends and acknowledgements take effect only when they are committed. */
        default void begin() throws Exception {
            throw new UnsupportedOperationException("begin()");
        }

        default void commit() throws Exception {
            throw new UnsupportedOperationException("commit()");
        }

        default void rollback() throws Exception {
            throw new UnsupportedOperationException("rollback()");
        }
    }
}
