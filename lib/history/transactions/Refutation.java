package history.transactions;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * A cycle, and on what it rests.
 *
 * @param known the pairs of writes in it that must be as they are, each with the refutation of its opposite
 * @param supposed what was only supposed, in this or in those; so one of these is not so, and if there are none there is no order at all
 */
record Refutation(Cycle cycle, Map<Pair, Refutation> known, Set<Pair> supposed) {

    /** That one write of an object came before another. */
    record Pair(int first, int later) {
        Pair turned() {
            return new Pair(/* first= */ later, /* later= */ first);
        }
    }

    /** @param pairs in the cycle; those that are not known are supposed */
    static Refutation of(Cycle cycle, Set<Pair> pairs, Map<Pair, Refutation> all) {
        Map<Pair, Refutation> known = new LinkedHashMap<>();
        Set<Pair> supposed = new LinkedHashSet<>();
        for (Pair pair : pairs) {
            Refutation opposite = all.get(pair);
            if (opposite == null) {
                supposed.add(pair);
                continue;
            }
            known.put(pair, opposite);
            opposite.supposed().stream().filter(p -> !p.equals(pair.turned())).forEach(supposed::add);
        }
        return new Refutation(cycle, known, supposed);
    }
}
