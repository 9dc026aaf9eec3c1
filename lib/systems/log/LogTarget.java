package systems.log;

import deploy.Deployment;
import driver.Told;
import history.Appends;
import hunt.AdminAction;
import hunt.Round;
import hunt.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import systems.quorum.NodeView;
import workload.Workload;

/** A replicated log in a hunt. Its partitions live as long as the cluster, and are read after each round. */
final class LogTarget implements Target {
    private final LogCluster cluster;
    private final Driver driver;
    private final Topics topics;
    private final Clients clients;
    private final Appends appends;
    private final Topic topic;

    LogTarget(LogCluster cluster, Driver driver, Topics topics, Clients clients, Appends appends) {
        this.appends = appends;
        this.cluster = cluster;
        this.driver = driver;
        this.topics = topics;
        this.clients = clients;
        topic = cluster.createTopic(
                deployment().choices().choose("partitions", 3, 1),
                cluster.config().quorum(),
                Map.of());
    }

    @Override
    public void run(Round round) throws Exception {
        var log = new LogRound(round, cluster, driver, topics, topic, appends);
        boolean hasGroups = driver.capabilities().contains(Capability.CONSUMER_GROUPS);
        boolean hasTransactions = driver.capabilities().contains(Capability.TRANSACTIONS);
        List<Workload> workloads = new ArrayList<>(List.of(new AppendWorkload(log, clients)));
        round.expect("transactions", "committed transactions");
        // in most rounds, since slow restarts leave a hunt only a few
        if (hasTransactions
                && round.choices()
                        .choose("transactions", "off", "on", "on", "on")
                        .equals("on")) workloads.add(new TransactionWorkload(log, clients));
        if (hasGroups && round.has("groups", "offset commits")) workloads.add(new GroupWorkload(log));
        if (hasGroups && hasTransactions && round.has("copies", "copied records")) workloads.add(new CopyWorkload(log));
        try {
            round.run(workloads);
        } finally {
            clients.close();
        }
    }

    @Override
    public Deployment deployment() {
        return cluster.deployment();
    }

    @Override
    public boolean hasLeader() {
        return true;
    }

    /** The leader of a lone partition matters more than that of the cluster. */
    @Override
    public Told status(int node) throws IOException {
        if (topic.partitions() == 1) {
            int leader = driver.listing(node).leaders().getOrDefault(topic.partition(), -1);
            return leader < 0 ? Told.noLeader() : Told.leader(leader);
        }
        NodeView view = driver.view(node);
        return new Told(view.currentLeader(), view.term(), OptionalLong.empty());
    }

    @Override
    public Map<String, AdminAction> actions() {
        return driver.actions();
    }
}
