package kit;

import java.util.Collection;
import java.util.stream.IntStream;

/** Numbers that belong to one kind of case, both ends included. */
public record NumberRange(int from, int to) {

    /** One above the highest number in use, since a hole may be promised to somebody; else the first hole. */
    public int nextFree(Collection<Integer> used) {
        int highest = used.stream()
                .filter(n -> n >= from && n <= to)
                .max(Integer::compare)
                .orElse(from - 1);
        if (highest < to) return highest + 1;
        return IntStream.rangeClosed(from, to)
                .filter(n -> !used.contains(n))
                .findFirst()
                .orElseThrow(() -> new UsageError("all numbers from " + from + " to " + to + " are in use"));
    }
}
