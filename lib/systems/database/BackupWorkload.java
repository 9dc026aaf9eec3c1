package systems.database;

import static hunt.Counterexamples.none;
import static org.hamcrest.Matchers.is;

import cluster.Wait.Seen;
import deploy.Deployment;
import history.transactions.Ending;
import history.transactions.Level;
import history.transactions.Transaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Counterexample;
import kit.Leftovers;
import workload.Anomalies;
import workload.Caller;
import workload.ClientGroup;
import workload.Event;
import workload.Op;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/** Takes a backup beside the list transactions and the faults, restores it, and checks it against their history. */
final class BackupWorkload implements Workload {
    private static final int REST_MS = 400;

    private final DatabaseAccess access;
    private final Case c;
    private final Driver driver;
    private final ListWorkload lists;
    private final StoredLists earlier;
    /** Null until a backup is complete. */
    private volatile Event<Backup, Void> taken;
    /** The last attempt that failed, or null. */
    private volatile Event<Backup, Void> failed;
    /** Null until the backup is restored. */
    private Restored restored;

    private record Restored(StoredLists lists, Outcome write) {}

    record Backup(Driver driver, Path folder) implements Op.Read<Server, Void> {
        @Override
        public Void send(Server server) {
            driver.take(server, folder);
            return null;
        }

        @Override
        public Object arguments() {
            return folder.getFileName().toString();
        }

        /** It may lack a tool of this machine. Its checks are left out then. */
        @Override
        public List<String> requiredFeatures() {
            return List.of();
        }
    }

    BackupWorkload(DatabaseAccess access, Driver driver, ListWorkload lists, StoredLists earlier) {
        this.access = access;
        this.driver = driver;
        this.lists = lists;
        this.earlier = earlier;
        c = access.database().c;
    }

    @Override
    public List<ClientGroup<?>> clients() {
        return List.of(ClientGroup.background("backup", access.server(), DatabaseAccess.NODES, this::backUp)
                .restingMs(REST_MS));
    }

    private void backUp(Caller<Server> caller) {
        if (taken != null) return;
        Path folder = c.workspace().freshDataFolder("restored");
        var sent = caller.send(new Backup(driver, folder));
        if (sent.ok()) {
            taken = sent;
        } else {
            failed = sent;
            Leftovers.deleteTree(folder);
        }
    }

    /** The faults may have ended every attempt. One that fails without them may lack a tool, and is no finding. */
    @Override
    public void afterFaults() {
        long healed = System.nanoTime();
        access.round()
                .await(
                        "a backup ends after the faults",
                        () -> Seen.when(
                                taken != null || (failed != null && failed.callNanos() > healed),
                                "it is still running"));
        if (taken == null) c.announce("no backup in this round: " + failed.error());
    }

    /** The restored server has a deployment of its own, so that no later fault looks for it. */
    @Override
    public void finish(WorkloadRunner runner) throws Exception {
        if (taken == null) return;
        Path folder = taken.op().folder();
        c.scoped(() -> {
            var place = Deployment.local(c);
            place.useFolders(List.of(folder));
            place.markJudged();
            try (var copy = access.database().beside(place, driver.restore(folder, place));
                    var session = copy.session()) {
                restored = new Restored(
                        StoredLists.read(session), session.transact(Level.READ_COMMITTED, t -> t.append("restored")));
            }
        });
    }

    @Override
    public void check(Case c, OpHistory history) {
        access.round().checked("restored backups", restored == null ? 0 : 1);
        if (restored == null) return;
        var copy = new Checker(restored.lists(), lists.history(), taken.callNanos(), taken.returnNanos());
        c.check(
                "restored.has-what-was-committed-before",
                copy.missing(earlier),
                none("each commit from before the backup"));
        c.check("restored.has-one-moment", copy.inconsistent(), none("the state at one moment of the backup"));
        c.check("restored.takes-writes", restored.write().said(), is(Outcome.COMMITTED));
    }

    /** Compares the lists of a backup, which was taken between two times, with the transactions. */
    record Checker(StoredLists copy, List<Transaction> history, long startNanos, long endNanos) {
        List<Counterexample> missing(StoredLists earlier) {
            List<Counterexample> wrong = new ArrayList<>(Anomalies.each("lost data", copy.lostSince(earlier)));
            absentBefore(startNanos)
                    .forEach(it -> wrong.add(Anomalies.in("missing commit", "a backup: " + StoredLists.appendsOf(it))));
            return wrong;
        }

        List<Counterexample> inconsistent() {

            List<Transaction> present =
                    history.stream().filter(it -> !copy.present(it).isEmpty()).toList();
            List<Counterexample> wrong = new ArrayList<>(copy.contradictions(present));
            for (Transaction transaction : present) {
                if (transaction.beganNanos() > endNanos)
                    wrong.add(Anomalies.in(
                            "later commit", "a backup: " + copy.present(transaction) + " began after its end"));
            }
            Optional<Transaction> youngest = present.stream().max(Comparator.comparingLong(Transaction::beganNanos));
            if (youngest.isPresent())
                for (Transaction absent : absentBefore(youngest.get().beganNanos()))
                    wrong.add(Anomalies.in(
                            "gap",
                            "a backup: it has " + copy.present(youngest.get()) + ", but not the earlier "
                                    + StoredLists.appendsOf(absent)));
            return wrong;
        }

        private List<Transaction> absentBefore(long nanos) {
            return history.stream()
                    .filter(it -> it.ending() == Ending.COMMITTED && it.endedNanos() < nanos)
                    .filter(it -> copy.wrongOutcome(it).isPresent())
                    .toList();
        }
    }
}
