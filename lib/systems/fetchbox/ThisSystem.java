package systems.fetchbox;

import cluster.LossyDisks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;
import kit.TestedSystem;
import systems.FetchBox;
import systems.products.ReferenceServer;

/** The crawl pipeline: FetchBox, or its reference server. */
public final class ThisSystem extends TestedSystem {
    private static final String FETCHBOX = "fetchbox";

    public ThisSystem() {
        super("pipeline", 301, 399);
        targets = List.of(REFERENCE, FETCHBOX);
        flags = HuntOptions.flagsAnd(Set.of(
                "--fetchbox-cmd",
                "--iggy",
                "--iggy-binary",
                "--minio-binary",
                "--include-s3",
                "--s3-endpoint",
                "--s3-bucket",
                "--s3-region",
                "--s3-access-key",
                "--s3-secret-key",
                "--integration",
                "--runs",
                "--schedule",
                "--shrink-minutes",
                "--time-scale"));
        builder = "FetchBox";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.*;
            import systems.fetchbox.*;
            var box = cluster;
            var origin = Origin.of(c);
            var faults = new Faults<Part>(c, number -> box.parts().get(number - 1), Part::stop, Part::start);
            """);
        faults = Map.of(
                "kill", "315",
                "stop", "320",
                "pause", "314");
    }

    /** A command of one's own may have any name: its ledger is yet to be written. */
    @Override
    public boolean knows(String target, Options options, Repository repository) {
        return targets(repository).contains(target) || options.fetchboxCmd().isPresent();
    }

    /** Whether the pipeline is that of the collection, and no program of one's own. */
    public static boolean startsReference(Options options) {
        return command(options).isEmpty();
    }

    /** The words of a program of one's own, which is API and worker in one, with places for its file and address. */
    static Optional<List<String>> command(Options options) {
        return options.fetchboxCmd()
                .map(command -> List.of(command.strip().split("\\s+")))
                .or(() -> options.binary(new ThisSystem())
                        .map(file ->
                                List.of(file.toString(), "server", "--config", "{config}", "--address", "{address}")));
    }

    @Override
    public String target(Options options) {
        return options.targetGiven().orElseGet(() -> startsReference(options) ? REFERENCE : FETCHBOX);
    }

    @Override
    public boolean takesBinary(Options options) {
        return options.targetGiven().filter(REFERENCE::equals).isEmpty();
    }

    /** Log, store, API and a worker. */
    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        ByHand.Built<Pipeline> box = new ByHand.Built<>(FetchBox.pipeline(c), "FetchBox.pipeline(c)")
                .with(withFaults, "links()", FetchBox::links)
                .with(withFaults && LossyDisks.unavailable(c).isEmpty(), "onLossyDisks()", FetchBox::onLossyDisks)
                .then("start()", FetchBox::start);
        List<Part> parts = box.value().parts();
        c.note("the numbers of faults: "
                + IntStream.range(0, parts.size())
                        .mapToObj(i -> (i + 1) + " " + parts.get(i))
                        .toList());
        return box;
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return ReferenceServer.defects(repository, name(), "start");
    }

    @Override
    public String skeleton() {
        var header = List.of("//TAGS pipeline quick", "//TIMEOUT 240", "//MEMORY_MIB 900");
        var imports = List.of(
                "systems.FetchBox", "systems.fetchbox.Answer", "systems.fetchbox.Manifest", "systems.fetchbox.Origin");
        return newCase(header, "org.hamcrest.Matchers.*", imports, """
            try (var box = FetchBox.pipeline(c).start()) {
                var origin = Origin.of(c).serve("/a", Answer.ok(c.bytes(100)));
                c.step("a resource is stored", () -> c.check("job.completes", box.waitForEnd(box.submit(Manifest.of("a", origin.url("/a"))).jobId()).status(), is("completed")));
            }
            """);
    }
}
