package systems.rimio;

import cluster.LossyDisks;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.UsageError;
import kit.program.ProjectProgram;
import systems.products.ReferenceServer;

/** The object store: Rimio, its older name Amberio, and whoever else keeps docs/contracts/object-store.md. */
public final class ThisSystem extends TestedSystem {
    private static final String LEDGER = ".yaml";
    private static final String RIMIO = "rimio";
    private static final String AMBERIO = "amberio";

    public ThisSystem() {
        super("object store", 1, 99);
        flags = HuntOptions.flagsAnd(Set.of(
                "--profile",
                "--redis-url",
                "--etcd-endpoints",
                "--s3-endpoint",
                "--s3-bucket",
                "--s3-region",
                "--s3-access-key",
                "--s3-secret-key",
                "--nodes",
                "--base-port",
                "--min-write-replicas",
                "--total-slots",
                "--api-prefix",
                "--internal-prefix",
                "--build-if-missing",
                "--tlc-jar",
                "--include-s3",
                "--include-rfc0008",
                "--runs",
                "--schedule",
                "--shrink-minutes"));
        builder = "Rimio";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.redis.*;
            import systems.rimio.*;
            var s3 = cluster.node(1).s3();
            var blobs = cluster.node(1).blobs();
            var redis = cluster.redis();
            var faults = new Faults<RimioNode>(c, cluster::node, RimioNode::stop, RimioNode::start);
            """);
        faults = Map.of(
                "kill", "032",
                "stop", "005",
                "pause", "034",
                "partition", "076",
                "power loss", "057",
                "full disk", "067",
                "clock skew", "068",
                "upgrade", "058");
    }

    /** Every name with a ledger is one, but for the targets of other systems. */
    @Override
    public List<String> targets(Repository repository) {
        String[] ledgers = repository.root().resolve("expected").toFile().list((folder, name) -> name.endsWith(LEDGER));
        Stream<String> listed = ledgers == null
                ? Stream.of()
                : Arrays.stream(ledgers).sorted().map(name -> name.substring(0, name.length() - LEDGER.length()));
        return Stream.concat(Stream.of(REFERENCE), listed)
                .distinct()
                .filter(name -> name.equals(REFERENCE) || !isOfOthers(name, repository))
                .toList();
    }

    /** A program of one's own may have any name: its ledger is yet to be written. */
    @Override
    public boolean knows(String target, Options options, Repository repository) {
        return targets(repository).contains(target)
                || options.binary(this).isPresent() && !isOfOthers(target, repository);
    }

    private boolean isOfOthers(String target, Repository repository) {
        return TestedSystems.all().stream()
                .filter(s -> !s.name().equals(name()))
                .anyMatch(s -> s.targets(repository).contains(target));
    }

    /** A program without a name goes by its profile. */
    @Override
    public String target(Options options) {
        return options.target();
    }

    @Override
    public boolean takesBinary(Options options) {
        return true;
    }

    @Override
    public boolean fitsMemoryDisk() {
        return true;
    }

    /** The target or the profile chooses between the two, if one is given. */
    @Override
    public List<ProjectProgram> projectPrograms(Options options) {
        if (options.isGiven("--profile")) {
            String name = options.profile().equals(AMBERIO) ? AMBERIO : RIMIO;
            boolean isMeant = options.targetGiven().orElse(name).startsWith(name);
            return isMeant ? List.of(new ProjectProgram(name, "--binary")) : List.of();
        }
        return Stream.of(
                        new ProjectProgram(RIMIO, "--binary"),
                        new ProjectProgram(AMBERIO, "--binary", Map.of("--profile", AMBERIO)))
                .filter(program -> options.targetGiven().orElse(program.name()).equals(program.name()))
                .toList();
    }

    /** Refuses a product's name for the reference server, and names the variables of the other profile. */
    @Override
    public Optional<String> announcement(Options options) {
        String target = options.target();
        if (options.binary(this).isEmpty() && (target.equals(RIMIO) || target.equals(AMBERIO)))
            throw new UsageError("--target " + target + " needs its program: give --binary FILE, or run in a project"
                    + " that has target/release/" + target);
        List<String> ignored = options.profile().equals(AMBERIO)
                ? List.of()
                : System.getenv().keySet().stream()
                        .filter(name -> name.startsWith("AMBERIO_"))
                        .sorted()
                        .toList();
        return Optional.of("Ignored without --profile amberio: " + String.join(", ", ignored))
                .filter(_ -> !ignored.isEmpty());
    }

    /** Three nodes, or as many as {@code --nodes} says, that acknowledge a write when two have it. */
    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        int nodes = c.options().nodesOr(3);
        return new ByHand.Built<>(Rimio.cluster(c).nodes(nodes), "Rimio.cluster(c).nodes(" + nodes + ")")
                .with(nodes > 1, "minWriteReplicas(2)", wanted -> wanted.minWriteReplicas(2))
                .with(withFaults && nodes > 1, "links()", Rimio::links)
                .with(withFaults && LossyDisks.unavailable(c).isEmpty(), "onLossyDisks()", Rimio::onLossyDisks)
                .then("start()", Rimio::start);
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return ReferenceServer.defects(repository, name(), "start");
    }

    @Override
    public String skeleton() {
        var header = List.of("//NEEDS redis", "//TAGS quick");
        var imports = List.of("systems.rimio.Rimio");
        return newCase(header, "org.hamcrest.Matchers.*", imports, """
            try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
                c.step("every node answers", () -> cluster.nodes().forEach(node ->
                    c.check("health.answers-200", node.blobs().healthz().status(), is(200))));
            }
            """);
    }
}
