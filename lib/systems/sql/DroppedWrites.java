package systems.sql;

import history.transactions.Access;
import history.transactions.Ending;
import history.transactions.Transaction;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import systems.database.StoredLists;

/** The writes whose COMMIT got no answer, and that are not in the final table. A primary may have shown them for a while. */
final class DroppedWrites {
    private final List<Transaction> history;
    private final Set<Access.Append> dropped;

    DroppedWrites(List<Transaction> history, StoredLists stored) {
        this.history = history;
        dropped = history.stream()
                .filter(it ->
                        it.ending() == Ending.UNKNOWN && stored.present(it).isEmpty())
                .flatMap(it -> StoredLists.appendsOf(it).stream())
                .collect(Collectors.toSet());
    }

    /** A line for each read that {@link #historyWithoutTheirReads} leaves out. */
    List<String> reads() {
        return history.stream()
                .flatMap(reader -> reader.accesses().stream()
                        .filter(access -> isExcused(reader, access))
                        .map(read -> "an unacknowledged commit was read and then lost: client " + reader.client() + " "
                                + read))
                .toList();
    }

    List<Transaction> historyWithoutTheirReads() {
        return history.stream()
                .map(it -> new Transaction(
                        it.client(),
                        it.beganNanos(),
                        it.endedNanos(),
                        it.ending(),
                        it.accesses().stream()
                                .filter(access -> !isExcused(it, access))
                                .toList()))
                .toList();
    }

    /** An acknowledged write has no excuse: what it read was before it in the log, and had to survive with it. */
    private boolean isExcused(Transaction reader, Access access) {
        if (reader.ending() == Ending.COMMITTED
                && !StoredLists.appendsOf(reader).isEmpty()) return false;
        return access instanceof Access.ReadList read
                && read.values().stream().anyMatch(value -> dropped.contains(new Access.Append(read.object(), value)));
    }
}
