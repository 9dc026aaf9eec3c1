package links.netns;

import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import cluster.Port;
import deploy.Packets;
import fault.CutMode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import kit.Case;
import kit.os.ProcessTable;
import systems.service.Service;
import systems.service.ServiceCluster;
import systems.service.ServiceNode;
import systems.service.ServicePlace;

/** The bodies of the cases that {@link PrivateNetworkTest} runs, each in a JVM of its own. */
public final class Scenarios {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int NET_ADMIN = 1 << 12;

    private final Case c;
    final ServiceCluster cluster;

    Scenarios(Case c, Service service) {
        this.c = c;
        cluster = service.start();
    }

    static Service hosts(Case c, Service.PerNode<String> bind) {
        return Service.of(c)
                .nodes(3)
                .command(n -> List.of("python3", "host.py", bind.of(n), "" + n.port(), "" + n.folder()));
    }

    String ask(int node, String path) {
        return cluster.node(node)
                .http()
                .within(Duration.ofMinutes(1))
                .get(path)
                .send()
                .text();
    }

    private String send(int from, int to, int port, String tag, int count) {
        return ask(from, "/send/node" + to + "/" + port + "/" + tag + "/" + count);
    }

    private int count(int node, String tag) {
        return Integer.parseInt(ask(node, "/count/" + tag));
    }

    private void arrives(int node, String tag, int count) {
        c.checkWithin(LIMIT, tag + ".arrives", () -> count(node, tag), is(count));
    }

    String fetch(int from, int to, int bytes, int seconds) {
        return ask(from, "/fetch/" + cluster.node(to).address().replace(':', '/') + "/" + bytes + "/" + seconds);
    }

    private Packets packets() {
        return cluster.network().packets();
    }

    public static void everyFault(Case c) {
        new Scenarios(c, hosts(c, ServicePlace::host).port(80)).networkFaults();
    }

    void networkFaults() {
        c.check("server.has-no-capability", Long.parseLong(ask(1, "/capabilities"), 16) & NET_ADMIN, is(0L));
        c.step("links", this::links);
        c.step("one way and one port", this::selection);
        c.step("hold, duplicate and lose", this::datagrams);
        c.step("delay and throttle", this::slow);
        c.step("clients", this::clients);
    }

    private void links() {
        try (var _ = cluster.network().isolate(1)) {
            c.check("tcp.is-refused", fetch(1, 2, 1, 20), is("ConnectionRefusedError"));
            c.checkWithin(LIMIT, "udp.is-refused", () -> send(2, 1, 80, "refused", 1), is("ConnectionRefusedError"));
            c.check("others.talk", fetch(2, 3, 1, 20), is("1"));
        }
        try (var _ = cluster.network().isolate(CutMode.BLACKHOLE, 1)) {
            c.check("tcp.times-out", fetch(2, 1, 1, 1), is("TimeoutError"));
        }
        try (var _ = cluster.network().cutOneWay(1, 2)) {
            c.check("one-way.is-refused", fetch(1, 2, 1, 20), is("ConnectionRefusedError"));
            c.check("other-way.is-answered", fetch(2, 1, 2_000_000, 20), is("2000000"));
        }
        c.check("healed.talks", fetch(1, 2, 1, 20), is("1"));
        c.check("refused.never-arrives", count(1, "refused"), is(0));
    }

    private void selection() {
        try (var _ = packets().from(1).to(2).port(81).drop()) {
            send(1, 2, 81, "dropped", 3);
            send(1, 2, 80, "other-port", 3);
            send(2, 1, 81, "other-way", 3);
            arrives(2, "other-port", 3);
            arrives(1, "other-way", 3);
        }
        c.check("dropped.never-arrives", count(2, "dropped"), is(0));
        c.check("witness.counts", c.faults().getLast().undone(), is("3 packets were affected"));
    }

    private void datagrams() {
        try (var _ = packets().hold()) {
            send(1, 2, 80, "held", 5);
            c.check("held.waits", count(2, "held"), is(0));
        }
        arrives(2, "held", 5);
        try (var _ = packets().duplicate(1)) {
            send(1, 2, 80, "twice", 5);
            arrives(2, "twice", 10);
        }
        try (var _ = packets().lose(0.5)) {
            send(1, 2, 80, "lossy", 80);
            c.checkWithin(LIMIT, "lossy.loses-some", () -> count(2, "lossy"), allOf(greaterThan(10), lessThan(70)));
        }
    }

    private void slow() {
        try (var _ = packets().from(1).delay(Duration.ofMillis(400), Duration.ofMillis(100))) {
            takesAtLeast("delayed", 1, 600);
        }
        try (var _ = packets().throttle(200)) {
            takesAtLeast("throttled", 200_000, 1000);
        }
    }

    private void takesAtLeast(String what, int bytes, long millis) {
        long start = c.elapsedMs();
        c.check(what + ".arrives", fetch(1, 2, bytes, 30), is("" + bytes));
        c.check(what + ".is-slow", c.elapsedMs() - start, greaterThanOrEqualTo(millis));
    }

    private void clients() {
        Supplier<List<Boolean>> reached =
                () -> cluster.nodes().stream().map(ServiceNode::accepts).toList();
        try (var _ = packets().around(1).reject()) {
            c.checkWithin(LIMIT, "clients.with-majority", reached, contains(false, true, true));
        }
        try (var _ = packets().around(1, Packets.CLIENTS).drop()) {
            c.checkWithin(LIMIT, "clients.with-minority", reached, contains(true, false, false));
        }
        try (var _ = packets().from(1).to(Packets.CLIENTS).drop()) {
            c.check("answers.are-dropped", cluster.node(1).accepts(), is(false));
        }
        try (var _ = packets().around(Packets.CLIENTS).delay(Duration.ofMillis(10), Duration.ZERO)) {
            c.check("delayed.clients-are-served", ask(1, "/data/3"), is("xxx"));
        }
        c.check("clients.resolve-names", Port.answers("node2:80", LIMIT), is(true));
    }

    /** The nodes dial each other directly, and the case asks for no private network. */
    public static void bypass(Case c) {
        new Scenarios(c, hosts(c, ServicePlace::host)).refused();
    }

    public static void boundToLoopback(Case c) {
        new Scenarios(c, hosts(c, _ -> "127.0.0.1")).refused();
    }

    private void refused() {
        try (var _ = cluster.network().isolate(1)) {
            c.check("tcp.is-refused", fetch(1, 2, 1, 20), is("ConnectionRefusedError"));
        }
    }

    public static void idleCut(Case c) {
        var run = new Scenarios(c, hosts(c, ServicePlace::host).port(80));
        try (var _ = run.cluster.network().isolate(1)) {
            c.check("others.talk", run.fetch(2, 3, 1, 20), is("1"));
        }
    }

    /** Writes the pids of all its processes to the file "pids", and waits to be killed. */
    public static void staysPartitioned(Case c) throws IOException {
        var run = new Scenarios(c, hosts(c, ServicePlace::host).port(80));
        run.cluster.network().isolate(1);
        var family =
                ProcessTable.withDescendants(ProcessHandle.current()).stream().map(process -> "" + process.pid());
        Files.move(
                Files.write(c.workspace().file("pids"), family.toList()),
                c.header().file().resolveSibling("pids"));
        run.cluster.pass(Duration.ofMinutes(5));
    }

    public static void simulated(Case c) {
        SimulatedFaults.check(c);
    }

    public static void benchmark(Case c) {
        NetworkBenchmark.run(c);
    }
}
