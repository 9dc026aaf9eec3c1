package systems.sql;

import history.transactions.Access;
import history.transactions.Ending;
import history.transactions.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import systems.database.ListWorkload;
import systems.database.StoredLists;

/** The acknowledged writes of a history, in the order of their acknowledgements. */
final class CommitLog {
    private final List<Transaction> history;
    private final List<Transaction> commits;

    CommitLog(List<Transaction> history) {
        this.history = history;
        commits = history.stream()
                .filter(it -> it.ending() == Ending.COMMITTED
                        && !StoredLists.appendsOf(it).isEmpty())
                .sorted(Comparator.comparingLong(Transaction::endedNanos))
                .toList();
    }

    int size() {
        return commits.size();
    }

    /** The node of the last acknowledgement. */
    int lastWriter() {
        return node(commits.getLast());
    }

    /** The longest time between two acknowledgements, of those that the filter takes. */
    Duration longestGap(Predicate<Transaction> counted) {
        long[] times = commits.stream()
                .filter(counted)
                .mapToLong(Transaction::endedNanos)
                .toArray();
        return Duration.ofNanos(IntStream.range(1, times.length)
                .mapToLong(i -> times[i] - times[i - 1])
                .max()
                .orElse(0));
    }

    Optional<String> loss(Predicate<Transaction> isLost) {
        List<Transaction> lost = commits.stream().filter(isLost).toList();
        if (lost.isEmpty()) return Optional.empty();
        return Optional.of(
                "lost commits: " + lost.size() + " of " + size() + " acknowledged ones are gone\n  the first: "
                        + describe(lost.getFirst()) + "\n  the last: " + describe(lost.getLast()));
    }

    /** A node that commits again after another one has is no proof, for it may be primary again. That this commit is lost is one. */
    Optional<String> splitBrain(Predicate<Transaction> isLost) {
        Set<Integer> primaries = new HashSet<>();
        Transaction takeover = null;
        for (Transaction commit : commits) {
            boolean elsewhere = takeover == null || node(takeover) != node(commit);
            if (!isLost.test(commit)) {
                if (elsewhere) takeover = commit;
                primaries.add(node(commit));
            } else if (elsewhere && primaries.contains(node(commit)) && takeover.endedNanos() < commit.beganNanos()) {
                return Optional.of(
                        "two primaries: node " + node(commit) + " went on committing after node " + node(takeover)
                                + " had taken over\n  kept: " + describe(takeover) + "\n  lost: " + describe(commit));
            }
        }
        return Optional.empty();
    }

    List<String> staleReads() {
        Map<String, List<Map.Entry<Long, Transaction>>> writes = new HashMap<>();
        for (Transaction commit : commits)
            for (Access.Append append : StoredLists.appendsOf(commit))
                writes.computeIfAbsent(append.object(), _ -> new ArrayList<>()).add(Map.entry(append.value(), commit));
        List<String> stale = new ArrayList<>();
        for (Transaction reader : history)
            for (Access access : reader.accesses())
                if (reader.ending() == Ending.COMMITTED && access instanceof Access.ReadList read)
                    writes.getOrDefault(read.object(), List.of()).stream()
                            .filter(write -> write.getValue().endedNanos() < reader.beganNanos()
                                    && !read.values().contains(write.getKey()))
                            .findFirst()
                            .ifPresent(write -> stale.add(
                                    "stale read: " + describe(write.getValue()) + "; a transaction that began at "
                                            + time(reader.beganNanos()) + " on node " + node(reader) + " " + read));
        return stale;
    }

    private static int node(Transaction transaction) {
        return ListWorkload.nodeOf(transaction.client());
    }

    private String describe(Transaction commit) {
        return "node " + node(commit) + " acknowledged " + StoredLists.appendsOf(commit) + " at "
                + time(commit.endedNanos());
    }

    private String time(long nanos) {
        return String.format(Locale.ROOT, "%.1f ms", (nanos - history.getFirst().beganNanos()) / 1e6);
    }
}
