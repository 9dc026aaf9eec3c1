package systems.kv;

import cluster.Wait.Seen;
import hunt.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import kit.Case;
import kit.SetupError;
import kit.Skipped;
import kit.Together;
import systems.quorum.DeployedDriver;
import systems.quorum.ElectingCluster;
import systems.quorum.LinkFaults;

/** A cluster of key-value servers (docs/contracts/key-value.md). A wait that is missed is a failed check, and stops the case. At its end, all that its clients saw is judged. */
public final class KvCluster extends ElectingCluster<KvNode> {
    private static final Duration SETTLING = Duration.ofSeconds(5);
    private final Driver driver;
    private final KvConfig config;
    private final KvHistory history;
    private final Latencies latencies = new Latencies();
    private final LinkFaults network;
    private final SplittableRandom random;
    private final KeyNames keys;
    private final Readiness readiness;
    private final Members members;
    private final List<Load> loads = new ArrayList<>();

    public KvCluster(Case c, Driver driver, KvConfig config) {
        this.driver = driver;
        this.config = config;
        super(c, DeployedDriver.deploymentOf(c, driver), config.name(), config.all(), driver::view);
        random = c.random().split();
        keys = new KeyNames(c);
        history = new KvHistory(c.workspace().file(config.name() + "history.jsonl"), c.trail().failedRequests());
        readiness = new Readiness(this, driver);
        network = new LinkFaults(c, driver::links, readiness::idleLinks, waiting, config.bounds().quorumBack());
        network.causeTrafficBy(() -> waitForWrite(bounds().quorumBack()));
        deployment.useNetwork(network);
        members = new Members(c, driver, this, readiness, waiting);
    }

    @Override protected KvNode newNode(int id) { return new KvNode(c, driver, this, id); }

    /** Cases that were compiled against a release call it by this return type. */
    @Override public KvNode node(int id) { return super.node(id); }

    @Override protected Object described(KvNode node) { return node.status(); }

    /** Spawns the founding nodes and waits for nothing. */
    public void launch() {
        launch(config.ids());
        requireReachable(driver);
    }

    /** Waits until every node of it answers, all name the same live leader, who claims, the voters read from every node are these, no learners are left, and one write is acknowledged and read. */
    public void waitForReady(Set<Integer> voters) { waiting.within("ready-in-time", bounds().ready(), () -> readiness.ready(voters)); }

    /** Whether it is ready now, in words: "ready", or what is missing. */
    public String readiness(Set<Integer> voters) { return readiness.ready(voters).words(); }

    /** This cluster with the workload of a hunt. The function starts a new cluster from a backup. */
    public Target huntTarget(Function<Path, KvCluster> restore) {
        return new KvTarget(this, driver, sampler, new KvBackups(this, driver, restore));
    }

    public KvConfig config() { return config; }

    /** Of a cluster that talks by TLS. */
    public Certificates certificates() { return config.certificates().orElseThrow(() -> new SetupError("the cluster does not use TLS")); }

    /** What clients and nodes, and nodes among themselves, exchanged; of a cluster that was asked to keep it. */
    public Recordings recordings() { return driver.recordings().orNoWitness(); }

    /** False for a sharded or leaderless store. */
    public boolean hasSingleLeader() { return driver.hasSingleLeader(); }

    public Bounds bounds() { return config.bounds(); }

    public boolean has(Capability capability) { return driver.capabilities().contains(capability); }

    /** Those that its nodes have: a target with one interface is asked by that alone. */
    public List<Api> apis() { return has(Capability.GRPC_API) ? List.of(Api.values()) : List.of(Api.HTTP); }

    /** A step that not every target can have: without what it needs it is left out, and a note says so. */
    public void step(Capability needed, String title, Case.Work work) {
        if (has(needed)) c.step(title, work);
        else c.note("left out: " + title + "; " + needed.otherwise());
    }

    @Override public Set<Integer> ids() { return config.founders(); }

    /** A key of this case alone, always the same for a name; most are of a kind on which servers stumble ({@link kit.Awkward}). */
    public String key(String name) { return keys.of(name); }

    /** A key for the kit's own writes, which are no evidence that those of the case succeeded. */
    String probeKey(String name) {
        history.probeKeys.add(key(name));
        return key(name);
    }

    /** A client that finds the leader, beginning at any node; the case's seed says at which. */
    public KvClient client() {
        List<Integer> order = new ArrayList<>(living());
        synchronized (random) { Collections.shuffle(order, random); }
        return client(order, true);
    }

    /** A client that knows these nodes; it may be led to others by their hints. */
    public KvClient clientAmong(Set<Integer> nodes) { return client(List.copyOf(nodes), true); }

    /** A client that finds the leader, beginning at this node. */
    public KvClient clientFrom(int id) {
        return client(Stream.concat(Stream.of(id), living().stream()).distinct().toList(), true);
    }

    KvClient pinned(int id) { return client(List.of(id), false); }

    private KvClient client(List<Integer> order, boolean follows) {
        if (order.isEmpty()) throw new SetupError("no node runs that a client could ask");
        synchronized (random) { return new KvClient(driver, history, latencies, order, Api.HTTP, follows, KvClient.Limits.standard(), random.split()); }
    }

    /** Who belongs to the cluster, and how one comes to. */
    public Members members() { return members; }

    /** The node to which a hint leads, by its address; -1 for an address that no node has. */
    public int nodeAt(Hint hint, Api api) { return driver.nodeAt(hint, api).orElse(-1); }

    /** How long the operations of all its clients took. */
    public Latencies latencies() { return latencies; }

    /** How a write looks on the wire. */
    public RawWrite rawWrite() { return driver.rawWrite(); }

    /** Clients that write and read all the time, until they are stopped. */
    public Load load(int writers, int readers) {
        var load = new Load(this, writers, readers, key("load" + loads.size() + "-"));
        loads.add(load);
        return load;
    }

    /** Waits until a leader claims and all living members name it. Returns its id. */
    public int waitForLeader(Duration bound) { return waitForLeader(bound, living()); }

    /** Waits until all of these name the same leader, which is one of them and claims. Returns its id. */
    public int waitForLeader(Duration bound, Set<Integer> among) {
        if (!hasSingleLeader()) throw new Skipped("it waits for the leader, and this store has no single one");
        return waiting.within("leader-in-time", bound, () -> readiness.agreement(among));
    }

    /** The term of the node that leads; 0 in a store without a single leader. */
    public int term() {
        if (!hasSingleLeader()) return 0;
        return driver.tellsTerms() ? toldTerm(bounds().failover()) : countedTerm(waitForLeader(bounds().failover()));
    }

    /** Waits until a write is acknowledged, at any living node. Returns how long that took. */
    public Duration waitForWrite(Duration bound) { return waitForWrite(bound, client()); }

    /** As {@link #waitForWrite(Duration)}, by this client. */
    public Duration waitForWrite(Duration bound, KvClient client) {
        long from = System.nanoTime();
        waiting.within("write-in-time", bound,
            () -> client.once(new Request.Put(probeKey("awaited"), client + "/" + System.nanoTime())).seen());
        return Duration.ofNanos(System.nanoTime() - from);
    }

    /** Waits until the node has applied what the leader has applied by now. */
    public void waitForCaughtUp(Duration bound, int id) {
        within("caught-up-in-time", bound, driver.tellsApplied() ? readiness.applies(id) : readiness.holdsAWrite(id));
    }

    /** Waits until so many more writes of the load are acknowledged. @param bound for each, from the one before */
    public void waitForAcks(Duration bound, Load load, int more) {
        int before = load.acked();
        for (int acked = load.acked() - before; acked < more; acked = load.acked() - before) {
            int seen = before + acked;
            waiting.within("acks-in-time", bound, () -> load.acked() > seen ? Seen.done(true) : Seen.notYet(seen + " acknowledged, and no more"));
        }
    }

    /** Waits for anything else that has a bound. */
    public <T> T within(String id, Duration bound, java.util.concurrent.Callable<Seen<T>> probe) { return waiting.within(id, bound, probe); }

    /** Links between the nodes; of a cluster that was asked for with them. */
    @Override public LinkFaults network() { return network; }

    /** As {@link #kill(Integer...)}. */
    public void kill(Collection<Integer> ids) { kill(ids.toArray(Integer[]::new)); }

    /** Starts these again, in this order, and waits until they serve. */
    @Override public void restart(Integer... ids) {
        for (int id : ids) node(id).launch();
        Together.each(Stream.of(ids).map(this::node).toList(), KvNode::awaitReady);
    }

    @Override public void remove(int id) { members.remove(id); }

    @Override public void promote(int id) { members.promote(id); }

    /** Paused nodes go on, all links are whole, members that are gone are started, and those that have left vote again. */
    public void mend() {
        nodes().forEach(KvNode::release);
        network.release();
        restart(ids().stream().filter(id -> !node(id).runs() && !members.removed().contains(id)).toArray(Integer[]::new));
        waitForWrite(bounds().quorumBack());
        List.copyOf(members.removed()).forEach(this::promote);
    }

    /** Restarts of nodes that show other certificates from then on. */
    public Exchange exchange() { return new Exchange(this, waiting); }

    @Override public List<String> whereabouts() {
        if (driver instanceof HttpDriver)
            nodes().forEach(node -> node.process().answersCurl(() -> curlArguments(node)));
        return super.whereabouts();
    }

    private String curlArguments(KvNode node) {
        String url = node.httpUrl("/metrics");
        if (config.certificates().isEmpty()) return "-i " + url;
        Path folder = c.workspace().newDataFolder(config.name() + "curl");
        certificates().ofClient().writeTo(folder.resolve("client.crt"), folder.resolve("client.key"));
        return "-i --cacert " + certificates().files(node.id()).authorities()
            + " --cert " + folder.resolve("client.crt") + " --key " + folder.resolve("client.key") + " " + url;
    }

    /** It was shown to be broken: whether it settles is not waited for. */
    public void closeUnjudged() {
        judged = true;
        close();
    }

    @Override protected void judgeAtEnd() {
        loads.forEach(Load::stop);
        latencies.write(c.workspace().caseFolder(), config.name());
        if (members.startFailed()) return;
        nodes().forEach(KvNode::release); // a case that was broken off left its faults
        network.release();
        super.judgeAtEnd();
        new FinalChecks(c, driver, this, history, sampler)
            .judge(waiting.missed() ? SETTLING : bounds().caughtUp());
    }

    @Override protected void end() {
        history.close();
        super.end();
    }
}
