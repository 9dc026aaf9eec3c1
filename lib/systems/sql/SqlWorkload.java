package systems.sql;

import driver.SqlServer.Guarantee;
import java.util.List;
import systems.database.ListWorkload;
import workload.LoadControl;
import workload.WorkloadRunner;

/** Transactions on all nodes of a {@link SqlCluster}, and the checks of docs/contracts/replicated-sql.md on them. */
public final class SqlWorkload implements AutoCloseable {
    private final SqlCluster cluster;
    private final ReplicatedStore store;
    private final ListWorkload lists;
    private final WorkloadRunner runner;

    SqlWorkload(SqlCluster cluster, ReplicatedStore store, ListWorkload lists, long seed) {
        this.cluster = cluster;
        this.store = store;
        this.lists = lists;
        runner = new WorkloadRunner(cluster.c, LoadControl.STEADY, seed);
        lists.clients().forEach(runner::start);
    }

    /** Waits until further writes are acknowledged. */
    public void awaitCommits() {
        awaitCommitsAt(cluster.ids());
    }

    /** Waits until another node acknowledges writes. The driver's operator promotes one, if it has one. */
    public void awaitFailoverFrom(int old) {
        cluster.replace(old);
        awaitCommitsAt(cluster.ids().stream().filter(id -> id != old).toList());
    }

    private void awaitCommitsAt(List<Integer> nodes) {
        store.awaitCommits(lists, nodes, runner::isStopped);
        runner.requireWorking();
    }

    /** Stops the clients, and checks all. Commits must have survived if the server claims these guarantees. */
    public void check(Guarantee... needed) {
        awaitCommits();
        runner.stop();
        store.survivalNeeds(needed);
        lists.finish(runner);
        store.check(lists, true);
    }

    @Override
    public void close() {
        runner.close();
    }
}
