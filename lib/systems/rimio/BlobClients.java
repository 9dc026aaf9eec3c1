package systems.rimio;

import com.google.common.collect.Sets;
import history.linear.Action;
import history.linear.Answer;
import history.linear.Budget;
import history.linear.Judgement;
import history.linear.Linearizability;
import history.linear.Outcome;
import history.linear.Recorder;
import http.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import kit.Case;
import systems.schedule.KeyClients;

/**
 * Clients that put, get and delete the same few blobs through every node, two at each, whatever happens to the cluster. Every PUT has a value
 * of its own, and what they are told is a history of registers, one per path (docs/contracts/object-store.md#clauses, clauses 1, 3, 10). An answer that is no success
 * leaves open whether a write took effect.
 */
public final class BlobClients extends KeyClients {
    private static final int PER_NODE = 2;
    private static final int PATHS = 2;
    private static final Duration PACE = Duration.ofMillis(25);
    private static final int PUTS_PERCENT = 40;
    private static final int DELETES_PERCENT = 12;

    private final RimioCluster cluster;
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final Set<String> read = ConcurrentHashMap.newKeySet();

    private BlobClients(Case c, RimioCluster cluster) {
        super(c, "history.jsonl", PACE);
        this.cluster = cluster;
    }

    /** Begins at once. */
    public static BlobClients on(Case c, RimioCluster cluster) {
        var clients = c.closeAtEnd(new BlobClients(c, cluster));
        clients.begin(c, PER_NODE * cluster.nodes().size(), PATHS);
        return clients;
    }

    @Override protected String key(int number) { return cluster.path("register/" + number); }

    @Override protected Seen one(Recorder.Client client, int clientNumber, String path, SplittableRandom random) {
        int number = 1 + clientNumber % cluster.nodes().size();
        if (!cluster.node(number).isAlive()) return new Seen(Outcome.REJECTED, "it does not run");
        int choice = random.nextInt(100);
        return choice < PUTS_PERCENT ? put(client, number, path) : choice < PUTS_PERCENT + DELETES_PERCENT ? delete(client, number, path) : get(client, number, path);
    }

    private NativeApi at(int number) { return cluster.node(number).blobsWithin(PATIENCE); }

    private Seen put(Recorder.Client client, int number, String path) {
        String value = client.nextValue(path);
        return asked(client.call("node " + number, path, new Action.Set(value)), () -> at(number).put(path, value.getBytes(StandardCharsets.UTF_8)), reply -> {
            if (reply.status() == 503) refused.add(value);
            return reply.status() == 201 || reply.status() == 200 ? Answer.done() : null;
        });
    }

    /** One that finds nothing to delete may say so. */
    private Seen delete(Recorder.Client client, int number, String path) {
        return asked(client.call("node " + number, path, new Action.Delete()), () -> at(number).delete(path),
            reply -> reply.status() == 204 || reply.status() == 200 ? Answer.done() : isAbsent(reply) ? Answer.existed(false) : null);
    }

    private Seen get(Recorder.Client client, int number, String path) {
        return asked(client.call("node " + number, path, new Action.Get()), () -> at(number).get(path), reply -> {
            if (reply.status() != 200) return isAbsent(reply) ? Answer.absent() : null;
            String value = new String(reply.body(), StandardCharsets.UTF_8);
            read.add(value);
            return Answer.read(value);
        });
    }

    private static boolean isAbsent(Reply reply) { return reply.status() == 404 || reply.status() == 410; }

    /** PUTs that were refused for want of a quorum, so far. */
    public int refused() { return refused.size(); }

    /** Values that somebody read though their PUT was answered 503; not for while they are at work. */
    public Set<String> refusedAndRead() { return new TreeSet<>(Sets.intersection(refused, read)); }

    /** Paths that nodes answer differently, or one of them not at all, when nobody is at work any more, each with the answers. These reads are in the history, too. */
    public List<String> differences() {
        List<String> found = new ArrayList<>();
        Recorder.Client reader = anotherClient("reader");
        for (String path : keys()) {
            List<Seen> seen = new ArrayList<>();
            for (int number = 1; number <= cluster.nodes().size(); number++) seen.add(get(reader, number, path));
            if (Set.copyOf(seen).size() > 1 || seen.getFirst().outcome() != Outcome.OK) found.add(path + ": " + seen.stream().map(Seen::word).toList());
        }
        return found;
    }

    /** Whether some order of all operations on each path explains every answer. */
    public Judgement judge() { return Linearizability.judge(history(), Budget.standard()); }
}
