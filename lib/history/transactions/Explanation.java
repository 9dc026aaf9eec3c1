package history.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** A few transactions in words: who they are, and what one has to do with another. They are T1, T2 and so on. */
final class Explanation {
    private static final double NANOS_PER_MS = 1e6;
    private static final int SHOWN_ACCESSES = 6;

    private final IndexedHistory book;
    final List<Integer> told;
    private final long startNanos;

    /** @param told the transactions, T1 first */
    Explanation(IndexedHistory book, List<Integer> told) {
        this.book = book;
        this.told = told;
        startNanos = book.transactions.stream()
                .mapToLong(Transaction::beganNanos)
                .min()
                .orElse(0);
    }

    String name(int transaction) {
        return "T" + (told.indexOf(transaction) + 1);
    }

    /** What it did, as far as others of the tale have to do with the same objects. */
    String introduced(int transaction) {
        Set<String> ofOthers = objectsOfOthers(transaction);
        List<String> shared = book.transactions.get(transaction).accesses().stream()
                .filter(a -> told.size() == 1 || ofOthers.contains(a.object()))
                .limit(SHOWN_ACCESSES + 1)
                .map(Access::toString)
                .toList();
        String more = shared.size() > SHOWN_ACCESSES ? ", and more" : "";
        return shared.stream().limit(SHOWN_ACCESSES).collect(Collectors.joining(", ")) + more;
    }

    private Set<String> objectsOfOthers(int transaction) {
        return told.stream()
                .filter(t -> t != transaction)
                .flatMap(t -> book.transactions.get(t).accesses().stream())
                .map(Access::object)
                .collect(Collectors.toSet());
    }

    /** When it was, and whose. */
    String circumstances(int transaction) {
        Transaction t = book.transactions.get(transaction);
        String end = t.endedNanos() == Long.MAX_VALUE ? "?" : ms(t.endedNanos());
        String ending = switch (t.ending()) {
            case COMMITTED -> "";
            case ROLLED_BACK -> ", rolled back";
            case UNKNOWN -> ", its COMMIT has an unknown outcome";
        };
        return ms(t.beganNanos()) + " – " + end + " ms, client " + t.client() + ending;
    }

    private String ms(long nanos) {
        return String.format(Locale.ROOT, "%.3f", (nanos - startNanos) / NANOS_PER_MS);
    }

    /** The transactions, a line each. */
    List<String> people() {
        return told.stream()
                .map(t -> "  " + name(t) + "  " + introduced(t) + "  (" + circumstances(t) + ")")
                .toList();
    }

    /** Why one comes before the other. */
    String sentence(Cycle.Link link) {
        String a = name(link.from());
        String b = name(link.to());
        return switch (link.relation()) {
            case WROTE_BEFORE -> a + " wrote " + object(link) + " before " + b + " did" + order(link);
            case WAS_READ_BY -> b + " " + book.accesses[link.access()] + " as " + a + " had left it";
            case READ_BEFORE ->
                a + " " + book.accesses[link.access()] + " before " + b + " wrote "
                        + written(link.to(), book.objects[link.access()], false) + " to it";
            case SAME_CLIENT -> a + " had been committed when the same client began " + b;
            case ENDED_BEFORE -> a + " had been committed when " + b + " began";
            case WITHIN, ONWARDS -> throw new IllegalArgumentException("no link: " + link);
        };
    }

    private String object(Cycle.Link link) {
        return book.names.get(book.objects[link.access()]);
    }

    private String order(Cycle.Link link) {
        int object = book.objects[link.access()];
        return book.isList(object)
                ? ": " + written(link.from(), object, true) + " is in the list before " + book.value(link.access())
                : "";
    }

    /** The first value that a transaction wrote to an object, or the last. */
    private long written(int transaction, int object, boolean last) {
        List<Long> values = new ArrayList<>();
        for (int i = book.first[transaction]; i < book.first[transaction + 1]; i++)
            if (book.objects[i] == object && book.accesses[i].writes()) values.add(book.value(i));
        return last ? values.getLast() : values.getFirst();
    }
}
