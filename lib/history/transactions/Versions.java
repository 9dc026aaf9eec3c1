package history.transactions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.lang3.ArrayFill;

/**
 * What became of each object, as far as reads prove it: a list that was read as [1 2] had 1 before 2. Of a register they prove only
 * which value each of them saw.
 */
final class Versions {
    /** No read of a version: one that saw the reader's own write, or something that is wrong at first sight. */
    static final int IGNORED = -1;

    final IndexedHistory book;
    final boolean[] present;
    /** By object: the writes whose order is known, the first one first. */
    final int[][] chains;
    /** By object: other writes, one per transaction, that come after those of the chain. */
    final int[][] loose;
    /** By write: its place in the chain. */
    final int[] places;
    /** By read of a list: how many writes of the chain it saw. */
    final int[] seen;
    /** By read of a register: the write that it saw; {@link IndexedHistory#NONE} too where it saw none. */
    final int[] sources;

    final List<Finding> findings = new ArrayList<>();

    /** @param present which transactions count as committed */
    Versions(IndexedHistory book, boolean[] present) {
        this.book = book;
        this.present = present;
        chains = new int[book.names.size()][];
        loose = new int[book.names.size()][];
        places = ArrayFill.fill(new int[book.accesses.length], IGNORED);
        seen = ArrayFill.fill(new int[book.accesses.length], IGNORED);
        sources = ArrayFill.fill(new int[book.accesses.length], IGNORED);
        int[][] reads = byObject(false);
        int[][] writes = byObject(true);
        for (int object = 0; object < chains.length; object++) {
            if (book.isList(object)) new ListVersions(this, object, reads[object], writes[object]).find();
            else register(object, reads[object], writes[object]);
        }
    }

    private void register(int object, int[] reads, int[] writes) {
        chains[object] = new int[0];
        loose[object] = Arrays.stream(writes).filter(w -> !book.replaced[w]).toArray();
        for (int read : reads) judgeRegister(object, read);
    }

    private void judgeRegister(int object, int read) {
        Long value = ((Access.Read) book.accesses[read]).value();
        int write = value == null ? IndexedHistory.NONE : book.write(object, value);
        int reader = book.owners[read];
        int own = book.ownBefore[read];
        if (value != null && write == IndexedHistory.NONE) {
            findings.add(Finding.neverWritten(book, read, value));
        } else if (own != IndexedHistory.NONE) {
            if (write != own) findings.add(Finding.ownWriteUnseen(book, read, own));
        } else if (value == null) {
            seen[read] = 0;
        } else if (book.owners[write] == reader) {
            findings.add(Finding.future(book, read, write));
        } else if (present[book.owners[write]]) {
            seen[read] = 1;
            sources[read] = write;
            if (book.replaced[write]) findings.add(Finding.intermediate(book, read, write));
        } else if (book.ending(book.owners[write]) == Ending.ROLLED_BACK) {
            findings.add(Finding.aborted(book, read, write));
        }
    }

    private int[][] byObject(boolean writes) {
        int[] counts = new int[chains.length];
        for (int i = 0; i < book.accesses.length; i++) if (counts(i, writes)) counts[book.objects[i]]++;
        int[][] accesses = new int[chains.length][];
        for (int object = 0; object < accesses.length; object++) accesses[object] = new int[counts[object]];
        for (int i = book.accesses.length - 1; i >= 0; i--)
            if (counts(i, writes)) accesses[book.objects[i]][--counts[book.objects[i]]] = i;
        return accesses;
    }

    private boolean counts(int access, boolean writes) {
        return present[book.owners[access]] && book.accesses[access].writes() == writes;
    }

    /** How many values both lists have alike from the beginning. */
    static int common(List<Long> a, List<Long> b) {
        int most = Math.min(a.size(), b.size());
        for (int i = 0; i < most; i++) if (!a.get(i).equals(b.get(i))) return i;
        return most;
    }
}
