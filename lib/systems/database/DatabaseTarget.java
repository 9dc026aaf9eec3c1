package systems.database;

import deploy.Deployment;
import history.transactions.Level;
import hunt.AdminAction;
import hunt.Round;
import hunt.Target;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import workload.Workload;

/** A database in a hunt: transactions on lists, and in some rounds schema changes, a change feed or a backup. */
final class DatabaseTarget implements Target {
    private final DatabaseCluster database;
    private final Driver driver;
    private final Map<String, AdminAction> actions = new TreeMap<>();
    /** At the end of the last round. */
    private StoredLists durable = StoredLists.NONE;

    DatabaseTarget(DatabaseCluster database, Driver driver) {
        this.database = database;
        this.driver = driver;
        driver.maintenance().forEach((name, sql) -> actions.put(name, (_, _) -> maintain(sql)));
    }

    private void maintain(String sql) throws SQLException {
        try (Session session = database.session()) {
            Outcome outcome = session.outside(sql);
            if (!outcome.isCommitted()) throw new SQLException(outcome.said());
        }
    }

    @Override
    public void run(Round round) throws Exception {
        Level level = round.choices()
                .choose(
                        "isolation",
                        Level.SERIALIZABLE,
                        Level.SERIALIZABLE,
                        Level.REPEATABLE_READ,
                        Level.READ_COMMITTED);
        var access = new DatabaseAccess(database, round);
        var store = new SingleStore(access, durable);
        var lists = ListWorkload.of(store, round, level);
        List<Workload> workloads = new ArrayList<>(List.of(lists));
        if (round.has("schema-changes", "schema changes")) workloads.add(new SchemaWorkload(access));
        Optional<Feed> feed = driver.feed(round.name() + "_feed");
        round.expect("change-feed", "feed changes", feed.isPresent());
        if (round.has("change-feed")) feed.ifPresent(it -> workloads.add(new FeedWorkload(access, it)));
        // a copy of damaged files need not be restorable
        round.expect("backup", "restored backups", !round.hasFailingDisk());
        if (round.has("backup") && !round.hasFailingDisk() && driver.hasBackupTools())
            workloads.add(new BackupWorkload(access, driver, lists, durable));
        round.run(workloads);
        durable = store.stored();
    }

    @Override
    public Duration longestRecovery() {
        return new Bounds(1).ready();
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
