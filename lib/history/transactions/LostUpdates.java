package history.transactions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Two transactions that read the same version of an object and then both wrote it. Whichever was first, the other one wrote without having seen it;
 * so this needs no order of the writes.
 */
final class LostUpdates {
    private LostUpdates() {}

    /** The first that is found; null if there is none. */
    static Cycle first(Versions versions) {
        IndexedHistory book = versions.book;
        Map<List<Integer>, Integer> readers = new HashMap<>();
        for (int object = 0; object < versions.loose.length; object++) {
            if (versions.loose[object].length < 2) continue;
            for (int write : versions.loose[object]) {
                int read = before(versions, write);
                if (read == IndexedHistory.NONE) continue;
                Integer other = readers.putIfAbsent(List.of(object, versions.sources[read], versions.seen[read]), read);
                if (other != null) return new Cycle(List.of(link(book, other, read), link(book, read, other)));
            }
        }
        return null;
    }

    /** The read of others' writes to the same object that came last before this transaction wrote it itself. */
    private static int before(Versions versions, int write) {
        IndexedHistory book = versions.book;
        for (int i = write - 1; i >= book.first[book.owners[write]]; i--) {
            if (book.objects[i] == book.objects[write] && versions.seen[i] != Versions.IGNORED) return i;
        }
        return IndexedHistory.NONE;
    }

    private static Cycle.Link link(IndexedHistory book, int read, int other) {
        return new Cycle.Link(book.owners[read], book.owners[other], Relation.READ_BEFORE, read);
    }
}
