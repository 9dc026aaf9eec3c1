package systems.sql;

import deploy.Deployment;
import driver.SqlServer.Guarantee;
import driver.Told;
import history.transactions.Level;
import hunt.AdminAction;
import hunt.Round;
import hunt.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.Case;
import kit.Unchecked;
import systems.database.ListWorkload;
import systems.database.StoredLists;

/** A replicated database in a hunt. */
public final class SqlTarget implements Target {
    private final SqlCluster cluster;
    private StoredLists stored = StoredLists.NONE;

    private SqlTarget(SqlCluster cluster) {
        this.cluster = cluster;
    }

    public static Target start(Case c, Setup setup) {
        List<SqlCluster.Need> needs = new ArrayList<>();
        if (setup.links()) needs.add(SqlCluster.Need.AVAILABLE_LINKS);
        // a lossy disk makes each start and recovery take much longer
        if (setup.lossyDisks()
                && setup.choices().rotate("disk", List.of("plain", "lossy")).equals("lossy"))
            needs.add(SqlCluster.Need.LOSSY_DISKS);
        var cluster = SqlCluster.start(c, needs.toArray(SqlCluster.Need[]::new));
        if (!cluster.claims.has(Guarantee.DURABLE_IN_POWER_LOSS))
            cluster.deployment().tolerates(cluster.deployment().faultModel().withoutPowerLoss());
        return new SqlTarget(cluster);
    }

    @Override
    public void run(Round round) {
        List<Level> levels = Stream.of(Level.SERIALIZABLE, Level.REPEATABLE_READ, Level.READ_COMMITTED)
                .filter(cluster.claims::has)
                .toList();
        var store = new ReplicatedStore(cluster, stored, round::damagedNodes);
        boolean failsOver =
                cluster.ids().size() > 1 && cluster.server.operator().isEmpty();
        store.survivalNeeds(NeededGuarantees.of(round.faults(), failsOver).toArray(Guarantee[]::new));
        var lists = ListWorkload.of(store, round, round.choices().chooseFrom("isolation", levels));
        Unchecked.run(() -> round.run(List.of(lists)));
        round.checked("list transactions", lists.history().size());
        stored = store.stored();
    }

    @Override
    public Duration longestRecovery() {
        return SqlCluster.BOUND;
    }

    /** No operator acts in a hunt, so a primary that needs one stays the same. */
    @Override
    public boolean hasLeader() {
        return cluster.server.hasSinglePrimary() && cluster.server.operator().isEmpty();
    }

    @Override
    public Told status(int node) throws Exception {
        return cluster.nodes.tell(node);
    }

    @Override
    public Duration longestOutage() {
        return cluster.bound().dividedBy(2);
    }

    @Override
    public Map<String, AdminAction> actions() {
        return cluster.nodes.actions();
    }

    @Override
    public Deployment deployment() {
        return cluster.deployment();
    }
}
