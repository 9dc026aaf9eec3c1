package systems.fetchbox;

import cluster.Interruptible;
import cluster.Node;
import cluster.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.Together;
import kit.Unchecked;
import kit.UsageError;
import systems.products.ReferenceServer;
import systems.s3.WatchedBucket;
import systems.service.Service;
import systems.service.ServiceCluster;
import systems.service.ServicePlace;

/** The processes of one pipeline, and where they are: broker and store, API and workers of the target. */
final class Processes implements AutoCloseable {
    static final String CONFIG_VARIABLE = "FETCHBOX_CONFIG";
    /** The port at which a process tells its metrics. */
    static final String METRICS = "metrics";
    private final Case c;
    private final Wanted wanted;
    final Broker broker;
    final Store store;
    final Optional<WatchedBucket> watched;
    private final List<String> program;
    final PipelineConfig config;
    /** The API, and workers where they are processes of their own. */
    private final List<ServiceCluster> own = new ArrayList<>();
    /** The API, and then workers. */
    final List<Part> parts;

    /** Starts broker and store side by side, then the pipeline. @param given the configuration without addresses */
    Processes(Case c, PipelineConfig given, Wanted wanted) {
        this.c = c;
        this.wanted = wanted;
        var storing = CompletableFuture.supplyAsync(() -> Store.start(c));
        try {
            broker = Broker.start(c);
        } finally {
            store = Together.result(storing); // also when the log does not start: the case ends all that is begun
        }
        watched = wanted.watchStore() ? Optional.of(WatchedBucket.before(c, store.bucket)) : Optional.empty();
        wanted.buckets().forEach(store::with);
        program = ThisSystem.command(c.options()).orElseGet(() -> ReferenceServer.command(c, "fetchbox"));
        config = given.copy().storedIn(watched.map(WatchedBucket::bucket).orElse(store.bucket));
        broker.settings.forEach((key, value) -> config.set("iggy", key, value));
        boolean single = !ThisSystem.startsReference(c.options()) || wanted.workers() == 0;
        own.add(service(single ? "fetchbox" : "api", single ? "server" : "api", 1));
        if (!single) own.add(service(wanted.workers() == 1 ? "worker1" : "worker", "worker", wanted.workers()));
        own.forEach(ServiceCluster::awaitReady);
        parts = own.stream().flatMap(s -> s.nodes().stream()).map(n -> new Part(c, n)).toList();
    }

    private ServiceCluster service(String name, String role, int count) {
        boolean worker = role.equals("worker");
        Service service = Service.of(c, name).nodes(count).onLoopback();
        if (wanted.lossyDisk() && !worker) service.onLossyDisks();
        if (wanted.upgradable()) service.upgradable();
        return service
            .command(n -> {
                if (!worker) atHome(n);
                Path file = n.file("fetchbox.toml", configOf(n).toml()); // credentials do not stay with the run
                return Interruptible.command(line(role, file, worker ? apiAddress() : n.address(), true));
            })
            .environment(this::environment)
            .ready(n -> worker ? Part.answers(n.at(METRICS), "/metrics") : Part.answers(n.address(), "/health"))
            .startsWithin(Part.START_LIMIT).stopsWithin(Part.STOP_LIMIT).launch();
    }

    private PipelineConfig configOf(ServicePlace node) {
        if (!wanted.links()) return config;
        if (watched.isPresent()) throw new UsageError("a pipeline has links() or watchStore(), not both");
        Part server = store.part().orElseThrow(() -> new Skipped("no link leads to the store of --s3-endpoint"));
        return config.copy().storedIn(store.bucket.by("http://" + node.to(server)));
    }

    /** @param named whether the line names the configuration; a given command does wherever it has a place for it */
    List<String> line(String role, Path file, String address, boolean named) {
        if (!ThisSystem.startsReference(c.options())) return program.stream()
            .map(word -> word.replace("{config}", file.toString()).replace("{address}", address)).toList();
        List<String> line = new Program(program).with(List.of(role, "--address", address));
        if (named) line.addAll(List.of("--config", file.toString()));
        c.options().defects().forEach(defect -> line.addAll(List.of("--defect", defect)));
        return line;
    }

    /** Completes the configuration of all processes by the addresses of the first one. */
    private void atHome(ServicePlace first) {
        config.set("server", "bind_addr", first.address()).set("telemetry", "metrics_addr", first.at(METRICS))
            .set("server", "fjall_path", first.folder().resolve("ledger").toString());
        Path shown = c.workspace().file("nodes").resolve("fetchbox.toml");
        Unchecked.run(() -> Files.writeString(shown, config.toml()));
    }

    private Map<String, String> environment(ServicePlace node) {
        Map<String, String> environment = environment();
        environment.putAll(wanted.variables());
        environment.put("FETCHBOX__TELEMETRY__METRICS_ADDR", node.at(METRICS));
        environment.put(CONFIG_VARIABLE, node.folder().resolve("fetchbox.toml").toString());
        return environment;
    }

    /** Variables of the target would overlay its file, so none is inherited. */
    static Map<String, String> environment() {
        return Node.without("FETCHBOX_", Map.of("RUST_LOG", Node.rustLogOr("info")));
    }

    String apiAddress() { return own.getFirst().node(1).address(); }

    /** API and workers, and broker and store if they are the case's to break. */
    List<Part> parts() {
        return Stream.of(parts.stream(), broker.part().stream(), store.part().stream()).flatMap(p -> p).toList();
    }

    /** Broker and store, for a reader who only looks. */
    List<Node> besides() { return Stream.concat(broker.process().stream(), store.process().stream()).toList(); }

    /** The pipeline first: it would only complain that broker and store are away. */
    @Override public void close() {
        own.reversed().forEach(ServiceCluster::close);
        store.close();
        broker.close();
    }
}
