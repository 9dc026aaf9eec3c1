package history.transactions;

import static history.transactions.Relation.*;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * What must come before what, at one level. Each transaction has two events, its begin and its end, and a level says which of them a
 * dependency binds. A history is legal if all events can be put in one order, so if nothing comes before itself.
 *
 * <p>The dependencies are those of Adya, "Weak consistency", MIT 1999. That snapshot isolation allows what two reads in a row close,
 * and nothing else, comes from these two events: one order of begins and ends (Cerone and Gotsman, "Analysing snapshot
 * isolation", PODC 2016, say it by cycles).
 */
final class Dependencies {
    private final Versions versions;
    private final IndexedHistory book;
    private final Level level;
    private final boolean timed;
    final Graph graph;
    /** Begins of transactions that must come before others which had ended by then: the shortest way to a contradiction. */
    final List<Integer> suspects = new ArrayList<>();

    Dependencies(Versions versions, Level level, Order order) {
        this.versions = versions;
        this.level = level;
        timed = order == Order.REAL_TIME;
        book = versions.book;
        graph = new Graph(2 * book.size());
        if (!atomic())
            for (int t = 0; t < book.size(); t++) if (versions.present[t]) graph.add(begin(t), end(t), WITHIN.reason());
        for (int object = 0; object < versions.chains.length; object++) writes(object);
        reads();
        if (order != Order.FREE) sessions();
        if (timed) time();
    }

    private boolean atomic() {
        return level.compareTo(Level.SERIALIZABLE) >= 0;
    }

    private int begin(int transaction) {
        return 2 * transaction;
    }

    private int end(int transaction) {
        return atomic() ? begin(transaction) : 2 * transaction + 1;
    }

    /** When the transaction of this write ends. */
    int endOf(int write) {
        return end(book.owners[write]);
    }

    /** From when on a transaction depends on others: nobody writes, or reads at repeatable read, what is not over when it begins. */
    private int bound(int transaction) {
        return level == Level.REPEATABLE_READ ? begin(transaction) : end(transaction);
    }

    void wroteBefore(int write, int later) {
        add(write, this::end, later, this::bound, WROTE_BEFORE.on(later));
    }

    private void wasReadBy(int write, int read) {
        add(write, level == Level.READ_UNCOMMITTED ? this::begin : this::end, read, this::bound, WAS_READ_BY.on(read));
    }

    void readBefore(int read, int write) {
        add(read, this::begin, write, this::end, READ_BEFORE.on(read));
    }

    /** Adds an edge from an event of the first access's transaction to one of the later's, if these are two. */
    private void add(int first, IntUnaryOperator from, int later, IntUnaryOperator to, long reason) {
        int a = book.owners[first];
        int b = book.owners[later];
        if (a == b) return;
        graph.add(from.applyAsInt(a), to.applyAsInt(b), reason);
        suspect(a, ended(b));
    }

    private long ended(int transaction) {
        return book.ending(transaction) == Ending.COMMITTED
                ? book.transactions.get(transaction).endedNanos()
                : Long.MAX_VALUE;
    }

    private void suspect(int transaction, long endOfLater) {
        if (timed && endOfLater < book.transactions.get(transaction).beganNanos()) suspects.add(begin(transaction));
    }

    private void writes(int object) {
        int[] chain = versions.chains[object];
        for (int place = 1; place < chain.length; place++) wroteBefore(chain[place - 1], chain[place]);
        if (chain.length > 0) for (int write : versions.loose[object]) wroteBefore(chain[chain.length - 1], write);
    }

    private void reads() {
        var rest = new Rest[versions.chains.length];
        for (int read = 0; read < book.accesses.length; read++) {
            int count = versions.seen[read];
            if (count == Versions.IGNORED) continue;
            int object = book.objects[read];
            int source = versions.sources[read];
            int[] chain = versions.chains[object];
            if (source != IndexedHistory.NONE) {
                wasReadBy(source, read);
                if (book.replaced[source]) readBefore(read, source);
                continue;
            }
            if (count > 0) wasReadBy(chain[count - 1], read);
            if (count < chain.length) readBefore(read, chain[count]);
            else if (versions.loose[object].length > 0) {
                if (rest[object] == null) rest[object] = new Rest(versions.loose[object]);
                rest[object].comeAfter(read);
            }
        }
    }

    /**
     * The writes of an object that nobody saw in order, all of which come after whoever saw none of them. So that this takes few edges, they
     * stand in a row with a way to the left and one to the right, which a reader enters beside its own write.
     */
    private final class Rest {
        private final int[] writes;
        private final int[] left;
        private final int[] right;
        /** The earliest end of those to the left, and to the right. */
        private final long[] leftEnds;

        private final long[] rightEnds;

        Rest(int[] writes) {
            this.writes = writes;
            left = IntStream.range(0, writes.length).map(i -> graph.node()).toArray();
            right = IntStream.range(0, writes.length).map(i -> graph.node()).toArray();
            leftEnds =
                    Arrays.stream(writes).mapToLong(w -> ended(book.owners[w])).toArray();
            rightEnds = leftEnds.clone();
            for (int i = 1; i < writes.length; i++) leftEnds[i] = Math.min(leftEnds[i], leftEnds[i - 1]);
            for (int i = writes.length - 1; i > 0; i--) rightEnds[i - 1] = Math.min(rightEnds[i], rightEnds[i - 1]);
            for (int i = 0; i < writes.length; i++) {
                graph.add(left[i], end(book.owners[writes[i]]), ONWARDS.reason());
                graph.add(right[i], end(book.owners[writes[i]]), ONWARDS.reason());
                if (i > 0) graph.add(left[i], left[i - 1], ONWARDS.reason());
                if (i > 0) graph.add(right[i - 1], right[i], ONWARDS.reason());
            }
        }

        void comeAfter(int read) {
            int reader = book.owners[read];
            int own = Arrays.binarySearch(writes, book.first[reader]);
            if (own < 0) own = -own - 1; // the first write of the reader or of a later transaction
            boolean writesToo = own < writes.length && book.owners[writes[own]] == reader;
            if (own > 0) lead(read, left[own - 1], leftEnds[own - 1]);
            int next = writesToo ? own + 1 : own;
            if (next < writes.length) lead(read, right[next], rightEnds[next]);
        }

        private void lead(int read, int way, long earliest) {
            graph.add(begin(book.owners[read]), way, READ_BEFORE.on(read));
            suspect(book.owners[read], earliest);
        }
    }

    private Integer[] inOrder(Comparator<Transaction> by) {
        return IntStream.range(0, book.size())
                .filter(t -> versions.present[t])
                .boxed()
                .sorted((a, b) -> by.compare(book.transactions.get(a), book.transactions.get(b)))
                .toArray(Integer[]::new);
    }

    /** What has an unknown ending may take effect later than its client's next transaction. */
    private void sessions() {
        Integer[] all = inOrder(Comparator.comparingInt(Transaction::client)
                .thenComparingLong(Transaction::beganNanos)
                .thenComparingLong(Transaction::endedNanos));
        int last = IndexedHistory.NONE;
        for (int t : all) {
            Transaction now = book.transactions.get(t);
            if (last != IndexedHistory.NONE && book.transactions.get(last).client() != now.client())
                last = IndexedHistory.NONE;
            if (last != IndexedHistory.NONE && book.transactions.get(last).endedNanos() <= now.beganNanos())
                graph.add(end(last), begin(t), SAME_CLIENT.reason());
            if (now.ending() == Ending.COMMITTED) last = t;
        }
    }

    /** A row of moments, one at each end: whoever ended leads to its moment, and the last one before a begin leads there. */
    private void time() {
        Integer[] ended = Arrays.stream(inOrder(Comparator.comparingLong(Transaction::endedNanos)))
                .filter(t -> book.ending(t) == Ending.COMMITTED)
                .toArray(Integer[]::new);
        Integer[] begun = inOrder(Comparator.comparingLong(Transaction::beganNanos));
        int moment = IndexedHistory.NONE;
        int next = 0;
        for (int t : begun) {
            for (;
                    next < ended.length
                            && book.transactions.get(ended[next]).endedNanos()
                                    < book.transactions.get(t).beganNanos();
                    next++) {
                int later = graph.node();
                if (moment != IndexedHistory.NONE) graph.add(moment, later, ONWARDS.reason());
                moment = later;
                graph.add(end(ended[next]), moment, ENDED_BEFORE.reason());
            }
            if (moment != IndexedHistory.NONE) graph.add(moment, begin(t), ONWARDS.reason());
        }
    }
}
