package history.transactions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * Which transactions count as committed. Of those with an unknown ending that is whoever was seen by one that counts, since from read committed
 * on nobody sees others. The rest may be left out: their writes bind nobody.
 */
final class Presence {
    private final IndexedHistory book;
    private final boolean[] present;
    private final Deque<Integer> open = new ArrayDeque<>();
    /** By object: the longest list that was looked through. */
    private final List<List<Long>> known;

    private Presence(IndexedHistory book) {
        this.book = book;
        present = acknowledged(book);
        known = new ArrayList<>(Collections.nCopies(book.names.size(), List.of()));
    }

    /** Those whose COMMIT was answered by success. */
    static boolean[] acknowledged(IndexedHistory book) {
        boolean[] committed = new boolean[book.size()];
        for (int t = 0; t < committed.length; t++) committed[t] = book.ending(t) == Ending.COMMITTED;
        return committed;
    }

    /** These, and whomever they saw. */
    static boolean[] seen(IndexedHistory book) {
        var presence = new Presence(book);
        if (book.transactions.stream().anyMatch(t -> t.ending() == Ending.UNKNOWN)) presence.spread();
        return presence.present;
    }

    private void spread() {
        for (int t = 0; t < present.length; t++) if (present[t]) open.add(t);
        while (!open.isEmpty()) {
            int t = open.remove();
            for (int i = book.first[t]; i < book.first[t + 1]; i++) {
                if (book.accesses[i] instanceof Access.Read r && r.value() != null) see(book.objects[i], r.value());
                if (book.accesses[i] instanceof Access.ReadList r) look(book.objects[i], r.values());
            }
        }
    }

    private void look(int object, List<Long> values) {
        int same = Versions.common(values, known.get(object));
        for (long value : values.subList(same, values.size())) see(object, value);
        if (same == known.get(object).size()) known.set(object, values);
    }

    private void see(int object, long value) {
        int write = book.write(object, value);
        if (write == IndexedHistory.NONE
                || present[book.owners[write]]
                || book.ending(book.owners[write]) != Ending.UNKNOWN) return;
        present[book.owners[write]] = true;
        open.add(book.owners[write]);
    }
}
