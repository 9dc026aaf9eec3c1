package history.transactions;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The order of the writes of one list: that of the longest read, of which all others must be the beginning. */
final class ListVersions {
    private final Versions versions;
    private final IndexedHistory book;
    private final int object;
    private final int[] reads;
    private final int[] writes;
    /** By read: what it saw of committed transactions, where that differs from what it was told. */
    private final Map<Integer, List<Long>> cleaned = new HashMap<>();

    private int longest = IndexedHistory.NONE;

    ListVersions(Versions versions, int object, int[] reads, int[] writes) {
        this.versions = versions;
        this.object = object;
        this.reads = reads;
        this.writes = writes;
        book = versions.book;
    }

    void find() {
        if (!consistent()) {
            clean();
            refuse();
        }
        List<Long> all = longest == IndexedHistory.NONE ? List.of() : told(longest);
        int[] chain = all.stream().mapToInt(value -> book.write(object, value)).toArray();
        for (int place = 0; place < chain.length; place++) versions.places[chain[place]] = place;
        versions.chains[object] = chain;
        versions.loose[object] = Arrays.stream(writes)
                .filter(w -> !placed(w) && !book.replaced[w])
                .toArray();
        for (int write : writes) judgeWrite(write);
        for (int read : reads) if (versions.seen[read] != Versions.IGNORED) judgeRead(read, chain);
    }

    private List<Long> told(int read) {
        return cleaned.isEmpty() ? book.told(read) : cleaned.getOrDefault(read, book.told(read));
    }

    /** Notes how much each read saw. Returns whether nothing is wrong with that. */
    private boolean consistent() {
        longest = IndexedHistory.NONE;
        for (int read : reads)
            if (longest == IndexedHistory.NONE
                    || told(read).size() > told(longest).size()) longest = read;
        if (longest == IndexedHistory.NONE) return true;
        List<Long> all = told(longest);
        boolean consistent = true;
        for (int read : reads) {
            List<Long> values = told(read);
            boolean fits = Versions.common(values, all) == values.size();
            versions.seen[read] = fits ? values.size() : Versions.IGNORED;
            consistent &= fits;
        }
        Set<Long> once = new HashSet<>();
        for (long value : all) consistent &= once.add(value) && committed(book.write(object, value));
        return consistent;
    }

    private boolean committed(int write) {
        return write != IndexedHistory.NONE && versions.present[book.owners[write]];
    }

    /** Leaves out of all reads what has no place in any order, and notes the shortest example of each kind. */
    private void clean() {
        Integer[] shortest = Arrays.stream(reads).boxed().toArray(Integer[]::new);
        Arrays.sort(
                shortest,
                (a, b) -> Integer.compare(book.told(a).size(), book.told(b).size()));
        Set<String> noted = new HashSet<>();
        for (int read : shortest) {
            Set<Long> kept = new LinkedHashSet<>();
            for (long value : book.told(read)) {
                Finding wrong = wrong(read, value, kept);
                if (wrong != null && noted.add(wrong.name())) versions.findings.add(wrong);
            }
            if (kept.size() < book.told(read).size()) cleaned.put(read, List.copyOf(kept));
        }
    }

    private Finding wrong(int read, long value, Set<Long> kept) {
        int write = book.write(object, value);
        if (write == IndexedHistory.NONE) return Finding.neverWritten(book, read, value);
        if (committed(write)) return kept.add(value) ? null : Finding.twice(book, read, write);
        return book.ending(book.owners[write]) == Ending.ROLLED_BACK ? Finding.aborted(book, read, write) : null;
    }

    /** Notes two reads that contradict each other, if there are any left. */
    private void refuse() {
        if (consistent()) return;
        int odd = Arrays.stream(reads)
                .filter(r -> versions.seen[r] == Versions.IGNORED)
                .boxed()
                .min((a, b) -> Integer.compare(told(a).size(), told(b).size()))
                .orElseThrow();
        int other = Arrays.stream(reads)
                .filter(r -> contradict(odd, r))
                .boxed()
                .min((a, b) -> Integer.compare(told(a).size(), told(b).size()))
                .orElseThrow();
        versions.findings.add(Finding.incompatible(book, Math.min(odd, other), Math.max(odd, other)));
    }

    private boolean contradict(int a, int b) {
        return Versions.common(told(a), told(b)) < Math.min(told(a).size(), told(b).size());
    }

    /** Writes of one transaction stand in the list in their order, none is missing, and none was read before. */
    private void judgeWrite(int write) {
        int before = book.ownBefore[write];
        if (!placed(write)) return;
        int place = versions.places[write];
        if (before != IndexedHistory.NONE && !(placed(before) && versions.places[before] < place))
            versions.findings.add(Finding.torn(book, before, write));
        for (int k = -Arrays.binarySearch(reads, write) - 2;
                k >= 0 && reads[k] > before && book.owners[reads[k]] == book.owners[write];
                k--) {
            if (versions.seen[reads[k]] > place) versions.findings.add(Finding.future(book, reads[k], write));
        }
    }

    private boolean placed(int write) {
        return versions.places[write] != Versions.IGNORED;
    }

    private void judgeRead(int read, int[] chain) {
        int count = versions.seen[read];
        int reader = book.owners[read];
        for (int own = book.ownBefore[read]; own != IndexedHistory.NONE; own = book.ownBefore[own]) {
            if (placed(own) && versions.places[own] < count) continue;
            versions.findings.add(Finding.ownWriteUnseen(book, read, own));
            versions.seen[read] = Versions.IGNORED;
            return;
        }
        if (count == 0) return;
        int last = chain[count - 1];
        if (book.owners[last] == reader) {
            versions.seen[read] = Versions.IGNORED;
        } else if (book.replaced[last]) {
            versions.findings.add(Finding.intermediate(book, read, last));
        }
    }
}
