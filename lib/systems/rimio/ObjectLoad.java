package systems.rimio;

import http.NoAnswer;
import http.Reply;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import kit.Case;
import kit.SetupError;
import load.Exchange;
import load.JudgedLoad;
import load.Load;
import load.LoadResult;
import load.ObjectMix;
import load.RunningLoad;
import load.Schedule;
import load.Span;
import load.Stage;
import org.hamcrest.Matchers;

/**
 * A load on a cluster of the object store: PUT and GET of a few dozen objects at a steady rate, three in ten a PUT, bodies from 1 KB to
 * 100 KB. {@code --rate} and {@code --duration-seconds} change it, {@code --slo} what it must keep.
 */
public final class ObjectLoad {
    /** How objects are asked for; both see the same ones (docs/contracts/object-store.md#clauses, clause 33). */
    public enum Api { NATIVE, S3 }

    private static final double RATE = 30;
    private static final double ERRORS_IN_THE_STRIKE = 0.1;
    private static final int OBJECTS = 40;
    private static final int CONNECTIONS = 24;
    private static final int FILL_CONNECTIONS = 4;
    private static final int READERS = 8;
    private static final int FILL_ROUNDS = 3;
    private static final Duration FILL_TIMEOUT = Duration.ofSeconds(20);
    private static final int PUTS = 3;
    private static final int GETS = 7;
    private static final String BUCKET = "load";
    private static final List<Integer> SIZES =
        List.of(1_000, 1_000, 1_000, 1_000, 1_000, 1_000, 10_000, 10_000, 10_000, 100_000);
    /** Of the goal by which rates are searched. */
    private static final double SEARCH_LAG_MS = 5;

    private final Case c;
    private final RimioCluster cluster;
    private final String[] addresses;
    private final List<Api> apis;
    private final ObjectMix objects;
    private int probes;

    private ObjectLoad(Case c, RimioCluster cluster, List<RimioNode> nodes, List<Api> apis) {
        this.c = c;
        this.cluster = cluster;
        this.apis = apis;
        addresses = nodes.stream().map(RimioNode::address).toArray(String[]::new);
        objects = ObjectMix.of(OBJECTS, addresses[0], target(apis.getFirst()), status(apis.getFirst()), SIZES, c.random());
    }

    /** On these nodes, counted from 1, through one or both APIs; the objects are there when it returns. */
    public static ObjectLoad on(Case c, RimioCluster cluster, List<Integer> nodes, Api... apis) {
        var load = new ObjectLoad(c, cluster, nodes.stream().map(cluster::node).toList(), List.of(apis));
        return c.settingUp(load::fill);
    }

    private UnaryOperator<String> target(Api api) {
        String prefix = api == Api.S3 ? "" : c.options().apiPrefix().orElse(Profile.NATIVE_PREFIX) + "/blobs";
        return key -> prefix + "/" + BUCKET + "/" + key;
    }

    /** Of a good PUT (docs/contracts/object-store.md#native-api, #s3-gateway). */
    private static int status(Api api) { return api == Api.S3 ? 200 : 201; }

    /** A few at a time, as the servers have just started; what they refuse once they may take later. */
    private ObjectLoad fill() {
        LoadResult filled = null;
        List<Exchange> left = objects.unwritten(c.random());
        for (int round = 1; round <= FILL_ROUNDS && !left.isEmpty(); round++) {
            Iterator<Exchange> next = left.iterator();
            var puts = Schedule.of(Stage.steady(left.size(), Duration.ofSeconds(1)));
            filled = Load.open("fill", 0, null).to(addresses).connections(FILL_CONNECTIONS).timeout(FILL_TIMEOUT).schedule(puts).operation("put", 1, random -> next.next()).run();
            left = objects.unwritten(c.random());
        }
        if (!left.isEmpty()) throw SetupError.ofServer("load.objects-can-be-put", left.size() + " objects of the load could not be put: " + filled.all(), "");
        return this;
    }

    /** At the rate of the case, until it is ended. */
    public RunningLoad start() { return at("mix", c.options().load().rate(RATE)).start(); }

    /** The steps of a case in which nothing is broken. */
    public void judge(List<String> goals) {
        var load = new JudgedLoad(c);
        c.step("objects are put and got at a steady rate", () -> load.send(start(), span()));
        c.step("each answer is right", () -> {
            load.onlyRightAnswers();
            load.rightReadsInWarmUp();
        });
        judgeReadBack();
        c.step("the goals are kept", () -> load.keepsGoals(goals));
    }

    /** The steps of a case that breaks a node without clients, but for the goals. Writes under way may be refused. */
    public JudgedLoad judgeAcross(String title, Supplier<AutoCloseable> fault) {
        var load = new JudgedLoad(c);
        c.step(title, () -> load.sendAcross(start(), span(), fault));
        c.step("clients of the others got right answers", () -> {
            load.onlyRightAnswers();
            load.errorsOnlyInTheStrike(ERRORS_IN_THE_STRIKE);
            load.rightReadsInWarmUp();
            load.rightReads();
        });
        judgeReadBack();
        return load;
    }

    public void judgeReadBack() {
        c.step("every node has what was acknowledged last",
            () -> c.check("read-back.is-right", readBack(), Matchers.everyItem(Matchers.is("right"))));
    }

    /** At another rate, to its end. */
    public LoadResult at(double otherRate, double otherSeconds) {
        var whole = Schedule.of(Stage.steady(otherRate, new Span(span().warmUp(), otherSeconds).whole()));
        return at("probe-" + ++probes + "-" + Math.round(otherRate), otherRate).schedule(whole)
            .maxLagMs(SEARCH_LAG_MS).run();
    }

    private Load at(String name, double perSecond) {
        var load = span().steady(c, name, perSecond).to(addresses).connections(CONNECTIONS);
        for (Api api : apis) {
            ObjectMix by = objects.by(target(api), status(api));
            String prefix = apis.size() == 1 ? "" : api == Api.S3 ? "s3-" : "native-";
            load.operation(prefix + "put", PUTS, by::put).operation(prefix + "get", GETS, by::get);
        }
        return load;
    }

    /** How long it lasts; what {@link #start} sends goes on beyond it. */
    public Span span() { return Span.of(c); }

    /** What every living node has for every object, when nothing is being written: "right", or what is wrong with it. */
    public List<String> readBack() {
        return cluster.nodes().stream().filter(RimioNode::isAlive).flatMap(node ->
            objects.keys().stream().gather(Gatherers.mapConcurrent(READERS, key -> readBack(node, key)))).toList();
    }

    private String readBack(RimioNode node, String key) {
        try {
            Reply reply = node.blobs().get(BUCKET + "/" + key);
            return reply.status() == 200 ? objects.judge(key, reply.body()) : "status " + reply.status();
        } catch (NoAnswer e) {
            return "no answer";
        }
    }
}
