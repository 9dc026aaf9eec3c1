package systems.quorum;

import cluster.Cluster;
import cluster.OlderRelease;
import cluster.Wait.Seen;
import deploy.Deployment;
import deploy.NodeGroup;
import history.LeaderSample;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kit.Case;
import kit.SetupError;
import kit.Skipped;
import kit.Together;

/**
 * Nodes that elect a leader, whatever they store. The leader that each of them names is sampled from the first start
 * on, and all that was seen is judged when the cluster is closed.
 */
public abstract class ElectingCluster<N extends Machine> extends JudgedCluster implements Breakable {
    protected final LeaderSampler sampler;
    private final Map<Integer, N> nodes = new TreeMap<>();
    private final IntFunction<NodeView> view;
    private int lastLeader;
    private int leaderChanges;

    /** @param name begins the names of its files; @param view asks one node for its leader */
    protected ElectingCluster(
            Case c, Deployment deployment, String name, Set<Integer> all, IntFunction<NodeView> view) {
        super(c, deployment);
        this.view = view;
        all.forEach(id -> nodes.put(id, deployment.manage(id, NodeGroup.NODE, newNode(id))));
        consistsOf(new Cluster(nodes().stream().map(Machine::process).toList()));
        sampler = new LeaderSampler(all, view, c.workspace().file(name + "leaders.txt"));
    }

    /** Called by the constructor: a subclass sets the fields that it needs for this before {@code super()}. */
    protected abstract N newNode(int id);

    /** The state of a node in its own words, for the message of a missed bound. */
    protected Object described(N node) {
        return view.apply(node.id());
    }

    @Override
    protected String state() {
        return nodes().stream()
                .map(n -> described(n) + "\n" + n.process().logTail())
                .collect(Collectors.joining("\n"));
    }

    /** The ids of the founding nodes. */
    public abstract Set<Integer> ids();

    /** Spawns these nodes in this order and waits for nothing. */
    protected final void launch(Collection<Integer> ids) {
        sampler.start();
        c.closeAtEnd(this);
        deployment.launch(ids);
    }

    /** Before the launch: all nodes begin as this release. */
    public void begin(OlderRelease older) {
        deployment.beginAs(older);
    }

    @Override
    public N node(int id) {
        if (!nodes.containsKey(id)) throw new SetupError("no node " + id + " among " + nodes.keySet());
        return nodes.get(id);
    }

    /** All nodes that may run, also those that did not found the cluster. */
    public List<N> nodes() {
        return List.copyOf(nodes.values());
    }

    /** False for a server that runs as one node. */
    public boolean hasPeers() {
        return ids().size() > 1;
    }

    /** A step that needs several nodes. On one node, a note says that it is left out. */
    public void stepWithPeers(String title, Case.Work work) {
        if (hasPeers()) c.step(title, work);
        else c.note("left out: " + title + "; " + Skipped.NEEDS_PEERS);
    }

    /** Kills a node while the case needs service. A node without peers that could take over starts again at once. */
    public void killAndServeOn(int id) {
        kill(id);
        if (!hasPeers()) restart(id);
    }

    /** Nodes whose process runs. */
    public Set<Integer> living() {
        return those(id -> node(id).runs());
    }

    /** The founding nodes but these. */
    public Set<Integer> others(Integer... without) {
        return those(id -> ids().contains(id) && !List.of(without).contains(id));
    }

    /** Nodes that claim to lead, now. */
    public Set<Integer> leaders() {
        return those(id -> view.apply(id).isLeader());
    }

    private Set<Integer> those(Predicate<Integer> wanted) {
        return nodes.keySet().stream().filter(wanted).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Waits until a node claims to lead and tells its term. Returns the highest such term. */
    protected final int toldTerm(Duration bound) {
        return waiting.within(
                "term-in-time",
                bound,
                () -> nodes.keySet().stream()
                        .map(view::apply)
                        .filter(NodeView::isLeader)
                        .flatMap(v -> v.term().stream().boxed())
                        .max(Integer::compare)
                        .map(Seen::done)
                        .orElse(Seen.notYet("no node leads")));
    }

    /** Counts changes of the leader where nodes tell no terms: enough to see that there was one, or none. */
    protected final synchronized int countedTerm(int leader) {
        if (leader != lastLeader) leaderChanges++;
        lastLeader = leader;
        return leaderChanges;
    }

    /** The leaders that the nodes named while the time passed, sampled five times a second. */
    public List<LeaderSample> observe(Duration time) {
        return sampler.observe(time, waiting);
    }

    /** SIGKILL for these, all at the same time; returns when their processes are gone. */
    @Override
    public void kill(Integer... ids) {
        Together.each(List.of(ids), id -> node(id).kill());
    }

    /** These lose power, all at the same time. */
    public void losePower(Collection<Integer> ids) {
        Together.each(ids, id -> node(id).losePower());
    }

    @Override
    protected void end() {
        sampler.close();
        Together.each(nodes(), n -> n.process().discard()); // an orderly end takes seconds, and nothing is needed
        processes.close();
        deployment.close();
    }
}
