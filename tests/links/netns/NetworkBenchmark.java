package links.netns;

import static org.hamcrest.Matchers.containsString;

import cluster.Port;
import deploy.Deployment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kit.Case;
import kit.Repository;
import links.Link;
import links.Links;
import links.Question;
import systems.service.Service;
import systems.service.ServiceNode;

/** The case behind the figures of docs/results/measurements.md. Its notes have them. */
public final class NetworkBenchmark {
    private static final int ROUNDS = 7;
    private static final String PUMP =
            Repository.find().root().resolve("tests/links/netns/pump.py").toString();

    private final Map<String, List<Long>> samples = new LinkedHashMap<>();

    private NetworkBenchmark() {}

    public static void run(Case c) {
        Deployment.local(c).requirePrivateNetwork("it is measured");
        var benchmark = new NetworkBenchmark();
        for (int round = 0; round < ROUNDS; round++)
            benchmark
                    .timed(
                            "set-up of five hosts, ms",
                            () -> Fabric.here().createHosts(List.of("a", "b", "c", "d", "e")))
                    .forEach(VirtualHost::close);
        Service.PerNode<List<String>> sink = n -> List.of("python3", PUMP, "sink", n.address());
        var hosts = Service.of(c).nodes(5).command(sink).start();
        ServiceNode local =
                Service.of(c, "local").helper().command(sink).start().node(1);
        Port proxy = c.closeAtEnd(Port.free());
        proxy.release();
        Links.open(c, List.of(Link.of("source", "sink", "tcp", proxy.address(), local.address(), Question.HTTP)));
        for (int round = 0; round < ROUNDS; round++) {
            try (var _ = benchmark.timed("partition, ms", () -> hosts.network().isolate(1, 2))) {
                c.check(
                        "cut.refuses",
                        pump(hosts.node(1), hosts.node(3).address()),
                        containsString("ConnectionRefusedError"));
            }
            benchmark.add("loopback, MB/s", Long.parseLong(pump(local, local.address())));
            benchmark.add(
                    "private network, MB/s",
                    Long.parseLong(pump(hosts.node(1), hosts.node(3).address())));
            benchmark.add("proxy, MB/s", Long.parseLong(pump(local, proxy.address())));
        }
        benchmark.samples.forEach((name, all) ->
                c.note(name + ": median " + all.stream().sorted().toList().get(ROUNDS / 2) + " of " + all));
    }

    private static String pump(ServiceNode from, String address) {
        return from.run("python3", PUMP, "source", address).text().strip();
    }

    private <T> T timed(String name, Supplier<T> work) {
        long start = System.nanoTime();
        T result = work.get();
        add(name, (System.nanoTime() - start) / 1_000_000);
        return result;
    }

    private void add(String name, long sample) {
        samples.computeIfAbsent(name, _ -> new ArrayList<>()).add(sample);
    }
}
