package systems.database;

import static history.transactions.Isolated.isolated;

import deploy.Deployment;
import history.transactions.Level;
import history.transactions.Transaction;
import hunt.AdminAction;
import hunt.Counterexamples;
import hunt.Requests;
import hunt.Round;
import hunt.Target;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import kit.Case;
import search.Choices;

/** A database in a hunt: transactions on lists, at a drawn isolation level and in drawn forms of SQL. */
final class DatabaseTarget implements Target {
    private static final int CLIENTS = 8;

    private static final int MAX_GAP_MS = 10;

    private final Case c;
    private final DatabaseCluster database;
    private final Requests requests;
    private final Map<String, AdminAction> actions = new TreeMap<>();
    /** At the end of the last round. */
    private StoredLists durable = StoredLists.NONE;

    DatabaseTarget(DatabaseCluster database, Map<String, String> maintenance) {
        this.database = database;
        c = database.c;
        requests = Requests.of(c).orElseThrow();
        maintenance.forEach((name, sql) -> actions.put(name, (_, _) -> maintain(sql)));
    }

    private void maintain(String sql) throws SQLException {
        try (Session session = database.session()) {
            Outcome outcome = session.outside(sql);
            if (!outcome.isCommitted()) throw new SQLException(outcome.said());
        }
    }

    @Override
    public void run(Round round) {
        Choices choices = round.choices();
        Level level = choices.choose(
                "isolation", Level.SERIALIZABLE, Level.SERIALIZABLE, Level.REPEATABLE_READ, Level.READ_COMMITTED);
        var lists = ListTransactions.of(round, level);
        try (var clients = new Crowd(
                database, CLIENTS, Integer.MAX_VALUE, new SplittableRandom(round.seed()), (session, _, random) -> {
                    LockSupport.parkNanos(random.nextLong(MAX_GAP_MS * 1_000_000L));
                    if (round.isIdle()) return;
                    long callNanos = System.nanoTime();
                    lists.transact(session, random).recordIn(requests, callNanos);
                })) {
            round.applyFaults();
            long healed = System.nanoTime();
            clients.until(
                    "a write commits after the faults",
                    database.bounds().ready(),
                    () -> requests.wasServedSince(healed));
            clients.stop();
        }
        try (Session last = database.session()) {
            lists.read(last);
            database.checkForCrashes();
            checkDurability(lists.history(), StoredLists.read(last));
        }
        c.check(lists.check(), lists.judge(c), isolated());
    }

    private void checkDurability(List<Transaction> history, StoredLists stored) {
        List<String> wrong = new ArrayList<>(stored.duplicates());
        history.forEach(transaction -> stored.wrongOutcome(transaction).ifPresent(wrong::add));
        wrong.addAll(stored.lostSince(durable));
        durable = stored;
        c.check(
                "commits.are-whole-and-durable",
                wrong,
                Counterexamples.noneAgainst("each commit in full, and nothing of a rollback"));
    }

    @Override
    public Deployment deployment() {
        return database.deployment();
    }

    @Override
    public Map<String, AdminAction> actions() {
        return actions;
    }
}
