package history.transactions;

import history.linear.Meter;
import history.transactions.Refutation.Pair;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * A likely order of writes whose order no read proves. First all pairs that can be only one way round are put so, again and again, since each
 * rules out others; then each write gets the last place where it fits.
 */
final class Arrangement {
    /** How many of the writes that follow one are compared with it. */
    private static final int NEAR = 24;

    private final Versions versions;
    private final Dependencies dependencies;
    private final BiConsumer<Dependencies, Pair> rule;
    private final Meter meter;
    private final LiveOrder live;
    private final Set<Pair> settled = new HashSet<>();

    /** @param rule adds what follows from a pair */
    Arrangement(Versions versions, Dependencies proven, Level level, BiConsumer<Dependencies, Pair> rule, Meter meter) {
        this.versions = versions;
        this.rule = rule;
        this.meter = meter;
        dependencies = proven;
        live = new LiveOrder(versions.book, proven.graph, level.compareTo(Level.SERIALIZABLE) >= 0);
    }

    /** The writes of each of these objects. */
    List<int[]> of(int[] objects) {
        boolean more = true;
        while (more) {
            more = false;
            for (int object : objects) more |= settles(sorted(object));
        }
        return Arrays.stream(objects).mapToObj(object -> placed(sorted(object))).toList();
    }

    private int[] sorted(int object) {
        return Arrays.stream(versions.loose[object])
                .boxed()
                .sorted(Comparator.comparingInt(w -> live.position(dependencies.endOf(w))))
                .mapToInt(w -> w)
                .toArray();
    }

    private boolean settles(int[] writes) {
        boolean more = false;
        for (int i = 0; i < writes.length; i++) {
            long end = Long.MAX_VALUE; // what began later comes after one that comes after this one
            for (int k = i + 1;
                    k < Math.min(writes.length, i + NEAR)
                            && transaction(writes[k]).beganNanos() <= end;
                    k++) {
                more |= settles(new Pair(writes[i], writes[k]));
                if (transaction(writes[i]).endedNanos() < transaction(writes[k]).beganNanos())
                    end = Math.min(end, transaction(writes[k]).endedNanos());
            }
        }
        return more;
    }

    private Transaction transaction(int write) {
        return versions.book.transactions.get(versions.book.owners[write]);
    }

    private boolean settles(Pair pair) {
        if (settled.contains(pair) || settled.contains(pair.turned())) return false;
        meter.step();
        Pair only = !possible(pair.turned()) ? pair : !possible(pair) ? pair.turned() : null;
        if (only == null) return false;
        settled.add(only);
        return takes(only);
    }

    private boolean possible(Pair pair) {
        int first = dependencies.graph.edges();
        if (!takes(pair)) return false;
        dependencies.graph.forget(first);
        return true;
    }

    private boolean takes(Pair pair) {
        int first = dependencies.graph.edges();
        rule.accept(dependencies, pair);
        return live.takes(first);
    }

    private int[] placed(int[] writes) {
        for (int i = 1; i < writes.length; i++) {
            for (int k = i;
                    k > 0 && !takes(new Pair(writes[k - 1], writes[k])) && takes(new Pair(writes[k], writes[k - 1]));
                    k--) {
                int moved = writes[k];
                writes[k] = writes[k - 1];
                writes[k - 1] = moved;
            }
        }
        return writes;
    }
}
