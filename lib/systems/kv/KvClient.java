package systems.kv;

import history.linear.Recorder;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kit.Patience;
import kit.verdict.RequestOutcome;

/**
 * A client of a key-value cluster (docs/contracts/key-value.md). It follows hints and tries other nodes where that can do no harm, for as long as its
 * patience lasts, or is pinned to one node. What it is asked and answered is in the history of the cluster, one attempt after the other. Not
 * for several threads at a time.
 */
public final class KvClient {
    /** How long one attempt may take. */
    public static final Duration ATTEMPT = Duration.ofSeconds(5);
    /** How long it goes on to look for a node that takes the request. */
    public static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final long LONGEST_PAUSE_NANOS = 300_000_000;
    private static final AtomicInteger COUNT = new AtomicInteger();
    private final String name = "c" + COUNT.incrementAndGet();
    private final Driver driver;
    private final KvHistory history;
    private final Recorder.Client recorded;
    private final Latencies latencies;
    private final List<Integer> nodes;
    private final Api api;
    private final boolean follows;
    private final Limits limits;
    private final SplittableRandom random;
    private int current;

    /** @param patience as {@link #PATIENCE} */
    record Limits(Duration attempt, Duration patience) {
        static Limits standard() { return new Limits(ATTEMPT, PATIENCE); }
    }

    /** @param nodes in the order in which it tries them; a single one that it does not leave if it does not follow */
    KvClient(Driver driver, KvHistory history, Latencies latencies, List<Integer> nodes, Api api, boolean follows, Limits limits, SplittableRandom random) {
        this.driver = driver;
        this.history = history;
        recorded = history.client(name);
        this.latencies = latencies;
        this.nodes = List.copyOf(nodes);
        this.api = api;
        this.follows = follows;
        this.limits = limits;
        this.random = random;
        current = nodes.getFirst();
    }

    /** As in histories. */
    public String name() { return name; }

    /** The same nodes by the other interface. */
    public KvClient over(Api other) { return like(nodes, other, limits); }

    /** The same client for the same nodes, beginning at this one. */
    public KvClient startingAt(int node) {
        return like(Stream.concat(Stream.of(node), nodes.stream()).distinct().toList(), api, limits);
    }

    private KvClient like(List<Integer> order, Api by, Limits within) { return new KvClient(driver, history, latencies, order, by, follows, within, random.split()); }

    public Answer set(String key, String value) { return call(new Request.Put(key, value)); }

    public Answer get(String key) { return call(new Request.Get(key)); }

    public Answer delete(String key) { return call(new Request.Delete(key)); }

    public Answer exists(String key) { return call(new Request.Exists(key)); }

    public Answer batchSet(Collection<Request.Pair> pairs) { return call(Request.batch(pairs)); }

    /** From now on these are the voters. */
    public Answer changeMembership(Set<Integer> voters) { return call(new Request.ChangeMembership(voters)); }

    /** With the address that the node has. */
    public Answer addLearner(int id) { return addLearner(id, driver.address(id, Api.HTTP)); }

    public Answer addLearner(int id, String address) { return call(new Request.AddLearner(id, address)); }

    /** Asks the node to make a cluster of itself. */
    public Answer initialize() { return call(new Request.Initialize()); }

    /** One attempt, by a client that follows at the node that served it last; a refusal is remembered for the next one. */
    Answer once(Request request) {
        int at = current;
        Answer a = attempt(at, request);
        if (follows && !a.acked()) current = led(a, at).orElse(next(at));
        return a;
    }

    Answer call(Request request) { return callDue(request, System.nanoTime()); }

    /** @param dueNanos when it should have begun; from then on its time counts */
    Answer callDue(Request request, long dueNanos) {
        var patience = Patience.of(limits.patience());
        Set<Integer> tried = new HashSet<>();
        int at = current;
        for (int hops = 0; ; hops++) {
            Answer a = attempt(at, request);
            if (!follows || !maybeElsewhere(request, a) || patience.isOver()) {
                if (a.acked()) current = at;
                latencies.record(request, a, System.nanoTime() - dueNanos);
                boolean gaveUp = follows && (maybeElsewhere(request, a) || a.kind() == Answer.Kind.UNKNOWN);
                if (gaveUp) history.failedRequests.add(RequestOutcome.TIMED_OUT, a.said(), a.said());
                else a.recordedIn(history.failedRequests);
                return a.after(hops);
            }
            tried.add(at);
            OptionalInt led = led(a, at);
            if (led.isEmpty() || tried.contains(led.getAsInt())) pause();
            at = led.orElse(next(at));
        }
    }

    private Answer attempt(int at, Request request) {
        Recorder.Call call = history.begin(recorded, at, request);
        Answer a = driver.ask(at, api, request, limits.attempt());
        history.end(call, request, a);
        return a;
    }

    /** Whether another node may take it, and a second attempt would not be a second write. */
    private static boolean maybeElsewhere(Request request, Answer a) {
        return switch (a.kind()) {
            case OK -> false;
            case NOT_SENT -> true;
            case REJECTED -> a.said().contains("has to forward request to");
            case UNKNOWN -> request.isRead();
        };
    }

    private OptionalInt led(Answer a, int from) {
        OptionalInt to = a.hint().map(hint -> driver.nodeAt(hint, api)).orElse(OptionalInt.empty());
        return to.isPresent() && to.getAsInt() != from ? to : OptionalInt.empty();
    }

    private int next(int after) { return nodes.get((nodes.indexOf(after) + 1) % nodes.size()); }

    /** With jitter, lest all clients come again at once. */
    private void pause() { LockSupport.parkNanos(random.nextLong(LONGEST_PAUSE_NANOS / 3, LONGEST_PAUSE_NANOS)); }

    @Override public String toString() { return name; }

    /** The same client for requests that end sooner. */
    public KvClient within(Duration limit) { return like(nodes, api, new Limits(limit, limits.patience())); }

    /** The same client, which turns to others for so long where nobody takes its request; {@link #PATIENCE} without. */
    public KvClient patientFor(Duration patience) { return like(nodes, api, new Limits(limits.attempt(), patience)); }
}
