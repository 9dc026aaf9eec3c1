package fault.kinds;

import deploy.Deployed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kit.Case;
import kit.Repository;
import systems.service.SentValues;
import systems.service.Service;
import systems.service.ServiceClients;
import systems.service.ServiceCluster;

/** The service of journal.py, with its workload. */
public final class Journal {
    static final Path SCRIPT = Repository.find().root().resolve("tests/fault/kinds/journal.py");

    /** Before each write, so that the clients do not take the cores from the tests beside them. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    private Journal() {}

    public static Service service(Case c, String mode) {
        return Service.of(c)
                .command(n -> Stream.concat(
                                Stream.of("python3", n.program(SCRIPT.toString()), mode, n.address()),
                                n.peers().stream())
                        .toList())
                .ready(n -> n.get("/").status() == 200);
    }

    /** Clients write while the faults are applied; no acknowledged value may be lost. */
    public static void check(Case c, ServiceCluster cluster, Consumer<Deployed> faults) throws Exception {
        var values = SentValues.of(c);
        ServiceClients.Turn write = (node, _) -> {
            Thread.sleep(PAUSE);
            values.send(node, value -> node.put("/", value).status() == 200);
        };
        write.take(cluster.node(1), 0);
        cluster.clients(cluster.nodes().size(), write);
        faults.accept(cluster);
        cluster.stopClients();
        List<String> found = cluster.nodes().stream()
                .flatMap(node -> node.get("/values").text().lines())
                .toList();
        c.check("journal.loses-nothing", found, values.areAllThere());
    }
}
