package history.transactions;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Tries every order in which a few transactions may have begun and been committed, and asks of each whether the database would have answered
 * like that: slow, and plain enough to be believed. Of those with an unknown ending it tries, too, which were committed. It knows no
 * graph and shares no line with the judge.
 */
final class BruteForce {
    private final Level level;
    private final Order order;
    private final List<Transaction> all;
    /** In the order of their commits. */
    private final List<Transaction> committed = new ArrayList<>();
    /** By place in {@link #all}: how many had been committed when it began, or -1. */
    private final int[] began;

    private BruteForce(List<Transaction> all, Level level, Order order) {
        this.all = all;
        this.level = level;
        this.order = order;
        began = new int[all.size()];
        java.util.Arrays.fill(began, -1);
    }

    static boolean legal(List<Transaction> history, Level level, Order order) {
        List<Transaction> unknown =
                history.stream().filter(t -> t.ending() == Ending.UNKNOWN).toList();
        for (int chosen = 0; chosen < 1 << unknown.size(); chosen++) {
            int these = chosen;
            List<Transaction> present = history.stream()
                    .filter(t -> t.ending() == Ending.COMMITTED
                            || t.ending() == Ending.UNKNOWN && (these >> unknown.indexOf(t) & 1) == 1)
                    .toList();
            if (new BruteForce(present, level, order).writtenBy(history)
                    && new BruteForce(present, level, order).ordered()) return true;
        }
        return false;
    }

    /** Whether each value was written by somebody, at some time. */
    private boolean writtenBy(List<Transaction> history) {
        var written = new HashSet<List<Object>>();
        for (Transaction t : history)
            for (Access a : t.accesses()) if (a.writes()) written.add(List.of(a.object(), value(a)));
        return all.stream()
                .flatMap(t -> t.accesses().stream())
                .filter(a -> !a.writes())
                .allMatch(a -> told(a).stream().allMatch(v -> written.contains(List.of(a.object(), v))));
    }

    private static long value(Access a) {
        return a instanceof Access.Append w ? w.value() : ((Access.Write) a).value();
    }

    private static List<Long> told(Access a) {
        return a instanceof Access.ReadList r
                ? r.values()
                : Stream.of((Access.Read) a)
                        .map(Access.Read::value)
                        .filter(Objects::nonNull)
                        .toList();
    }

    private boolean ordered() {
        if (committed.size() == all.size())
            return level != Level.READ_UNCOMMITTED || all.stream().allMatch(this::sawAnything);
        for (int t = 0; t < all.size(); t++) {
            if (committed.contains(all.get(t))) continue;
            if (began[t] < 0 && mayBegin(all.get(t))) {
                began[t] = committed.size();
                boolean found = level.compareTo(Level.SERIALIZABLE) < 0 ? ordered() : commits(t);
                if (found) return true;
                began[t] = -1;
                if (level.compareTo(Level.REPEATABLE_READ) < 0)
                    return false; // the earlier the better: then more can be seen
            } else if (began[t] >= 0 && !anyMustBegin() && commits(t)) {
                return true;
            }
        }
        return false;
    }

    /** Below repeatable read it is no use to begin late. */
    private boolean anyMustBegin() {
        return level.compareTo(Level.REPEATABLE_READ) < 0
                && java.util.stream.IntStream.range(0, all.size()).anyMatch(t -> began[t] < 0 && mayBegin(all.get(t)));
    }

    private boolean commits(int t) {
        if (!explained(all.get(t), began[t])) return false;
        committed.add(all.get(t));
        boolean found = ordered();
        committed.removeLast();
        return found;
    }

    private boolean mayBegin(Transaction t) {
        return all.stream().allMatch(other -> committed.contains(other) || !before(other, t));
    }

    private boolean before(Transaction a, Transaction b) {
        if (a.ending() != Ending.COMMITTED || a == b || order == Order.FREE && level != Level.STRICT_SERIALIZABLE)
            return false;
        boolean session = a.client() == b.client() && a.endedNanos() <= b.beganNanos();
        return session
                || (order == Order.REAL_TIME || level == Level.STRICT_SERIALIZABLE) && a.endedNanos() < b.beganNanos();
    }

    /** Whether it may be committed now, having read what it read. */
    private boolean explained(Transaction t, int since) {
        if (level == Level.READ_UNCOMMITTED) return true;
        List<Access> own = new ArrayList<>();
        for (Access a : t.accesses()) {
            boolean wrote = own.stream().anyMatch(w -> w.object().equals(a.object()));
            boolean moved = !state(a.object(), since, List.of()).equals(state(a.object(), committed.size(), List.of()));
            if (a.writes()) {
                if (level == Level.REPEATABLE_READ && moved) return false;
                own.add(a);
                continue;
            }
            boolean seen = false;
            int last = level == Level.READ_COMMITTED ? committed.size() : since;
            for (int moment = wrote ? last : since; moment <= last; moment++)
                seen |= shown(a, state(a.object(), moment, own));
            if (!seen) return false;
        }
        return true;
    }

    /** All values that were written to an object by the first so many, and by the reader itself. */
    private List<Long> state(String object, int commits, List<Access> own) {
        return Stream.concat(committed.subList(0, commits).stream().flatMap(t -> t.accesses().stream()), own.stream())
                .filter(a -> a.writes() && a.object().equals(object))
                .map(BruteForce::value)
                .toList();
    }

    private static boolean shown(Access read, List<Long> state) {
        return read instanceof Access.ReadList r
                ? r.values().equals(state)
                : Objects.equals(((Access.Read) read).value(), state.isEmpty() ? null : state.getLast());
    }

    /** At read uncommitted: what was committed in the end had its order all the time, and each had begun before it was seen, or before what it did not see was committed. */
    private boolean sawAnything(Transaction t) {
        for (int i = 0; i < t.accesses().size(); i++) {
            Access a = t.accesses().get(i);
            if (a.writes()) continue;
            List<Long> end = state(a.object(), committed.size(), List.of());
            List<Long> own = t.accesses().subList(0, i).stream()
                    .filter(w -> w.writes() && w.object().equals(a.object()))
                    .map(BruteForce::value)
                    .toList();
            List<Long> later = t.accesses().subList(i, t.accesses().size()).stream()
                    .filter(w -> w.writes() && w.object().equals(a.object()))
                    .map(BruteForce::value)
                    .toList();
            List<Long> seen = told(a).stream().filter(end::contains).toList();
            if (seen.stream().anyMatch(later::contains)) return false;
            if (a instanceof Access.Read && !own.isEmpty()) {
                if (!told(a).equals(List.of(own.getLast()))) return false;
                continue;
            }
            if (a instanceof Access.Read && seen.isEmpty() && !told(a).isEmpty()) continue;
            int count = a instanceof Access.Read ? seen.isEmpty() ? 0 : end.indexOf(seen.getFirst()) + 1 : seen.size();
            if (a instanceof Access.ReadList
                    && !(end.size() >= count && end.subList(0, count).equals(seen) && seen.containsAll(own)))
                return false;
            if (count > 0 && own.contains(end.get(count - 1))) continue;
            if (count > 0 && beganAfter(writer(a.object(), end.get(count - 1)), t)) return false;
            if (count < end.size() && beganAfter(t, writer(a.object(), end.get(count)))) return false;
        }
        return true;
    }

    private boolean beganAfter(Transaction t, Transaction other) {
        return began[all.indexOf(t)] > committed.indexOf(other);
    }

    private Transaction writer(String object, long value) {
        return all.stream()
                .filter(t -> t.accesses().stream()
                        .anyMatch(a -> a.writes() && a.object().equals(object) && value(a) == value))
                .findFirst()
                .orElseThrow();
    }
}
