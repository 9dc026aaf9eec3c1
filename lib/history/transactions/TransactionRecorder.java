package history.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Takes down what clients do in transactions while they do it, from any thread. */
public final class TransactionRecorder {
    private final Queue<Open> all = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastValue = new AtomicLong();

    /** A value that nobody wrote before, to any object. */
    public long nextValue() {
        return lastValue.incrementAndGet();
    }

    /** To be called before anything of the transaction is sent. Every attempt is one of its own. */
    public Open begin(int client) {
        var open = new Open(client);
        all.add(open);
        return open;
    }

    /** What was done until now. What is still open has an unknown ending. */
    public List<Transaction> transactions() {
        return all.stream().map(Open::soFar).toList();
    }

    /** A transaction that is under way. The last call is one of those that tell how it ended, at once when that is known. */
    public static final class Open {
        private final int client;
        private final long beganNanos = System.nanoTime();
        private final List<Access> accesses = new ArrayList<>();
        private long endedNanos = Long.MAX_VALUE;
        private Ending ending = Ending.UNKNOWN;

        private Open(int client) {
            this.client = client;
        }

        /** To be called before the request is sent, so that whoever reads the value knows its writer. If it fails, roll back. */
        public void append(String list, long value) {
            add(new Access.Append(list, value));
        }

        /** As {@link #append}. */
        public void write(String register, long value) {
            add(new Access.Write(register, value));
        }

        /** To be called with the answer. */
        public void readList(String list, List<Long> values) {
            add(new Access.ReadList(list, values));
        }

        /** To be called with the answer; null where there is no value. */
        public void read(String register, Long value) {
            add(new Access.Read(register, value));
        }

        /** COMMIT was answered by success. */
        public void committed() {
            end(Ending.COMMITTED);
        }

        /** COMMIT was never sent, or the server said that it rolled back. */
        public void rolledBack() {
            end(Ending.ROLLED_BACK);
        }

        /** COMMIT was sent and got no answer. */
        public void unknown() {
            end(Ending.UNKNOWN);
        }

        /** COMMIT was answered by an error of this SQLSTATE. */
        public void commitFailed(String sqlState) {
            end(Ending.ofFailedCommit(sqlState));
        }

        private synchronized void add(Access access) {
            if (endedNanos != Long.MAX_VALUE)
                throw new IllegalStateException("a transaction does nothing after its end: " + access);
            accesses.add(access);
        }

        private void end(Ending how) {
            long now = System.nanoTime(); // before the wait for others
            synchronized (this) {
                if (endedNanos != Long.MAX_VALUE)
                    throw new IllegalStateException("a transaction ends once: " + accesses);
                endedNanos = now;
                ending = how;
            }
        }

        private synchronized Transaction soFar() {
            return new Transaction(client, beganNanos, endedNanos, ending, accesses);
        }
    }
}
