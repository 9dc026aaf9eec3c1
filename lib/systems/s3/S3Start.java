package systems.s3;

import cluster.LossyDisks;
import cluster.Node;
import cluster.Port;
import cluster.Program;
import cluster.Script;
import cluster.SharedNode;
import cluster.Wait;
import cluster.Wait.Seen;
import http.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Case;
import kit.Lifeline;
import kit.OperatingSystem;
import kit.SetupError;
import kit.Unchecked;
import systems.s3.products.S3Place;
import systems.s3.products.S3Product;

/** Starts a product, and waits until it serves. @param binary its program, in place of the one on the PATH */
record S3Start(Case c, S3Product product, Optional<Path> binary) {
    private static final Map<String, Shared> SHARED = new ConcurrentHashMap<>();
    private static final int USES_BEFORE_CACHE = 4;
    private static final Duration START_LIMIT = Duration.ofSeconds(100);

    /** What a case asks of a server of its own. */
    enum Wish {
        /** Its folder is a disk that can lose power. */
        LOSSY_DISK,
        /** Other nodes will come, which keep copies. */
        COPIES
    }

    /** For one case, which it ends with. It has this bucket. */
    ServedS3 ofCase(S3Bucket bucket, Wish... wishes) {
        Set<Wish> wished = Set.of(wishes);
        Path folder = c.workspace().freshDataFolder(product.name());
        if (wished.contains(Wish.LOSSY_DISK))
            LossyDisks.under(c, List.of(folder.getFileName().toString()));
        S3Place place = place(folder, bucket, wished.contains(Wish.COPIES));
        Path log = c.workspace().file("nodes").resolve(folder.getFileName() + ".log");
        ServedS3 served = c.closeAtEnd(
                server(folder.getFileName().toString(), place, log, program(), bucket)); // also when it never serves
        served.node().start();
        awaitServing(served);
        S3Objects.made(served.bucket());
        return served;
    }

    /** A server that cases of this JVM use in turn. @param served with the name of a bucket that is not made yet */
    record Shared(SharedNode node, ServedS3 served) {}

    /** The server that cases of this JVM use in turn for one purpose; a new one if the last case broke it. */
    Shared shared(String purpose) {
        return SHARED.compute(
                purpose + " " + product.name(),
                (key, there) -> there != null && there.node().isFree() ? there : shared(S3Bucket.drawn()));
    }

    private Shared shared(S3Bucket keys) {
        Program program = program();
        Path folder = Lifeline.get().newFolder("casebook-s3-");
        ServedS3 served = server(product.name(), place(folder, keys, false), folder.resolve("log"), program, keys);
        return new Shared(SharedNode.start(served.node(), folder, served::close, () -> awaitServing(served)), served);
    }

    /** Whether requests come to it changed, so that what was signed does not hold. */
    boolean hasDefects() {
        return c.header().system().equals(new ThisSystem().name())
                && !c.options().defects().isEmpty();
    }

    Program program() {
        if (binary.isPresent()) return Program.of(binary.get(), c.options(), c.repository());
        if (!product.isScript()) return new Program(List.of(installed(product).toString()));
        return new Program(
                Script.of(product.program(), c.repository(), Map.of()).command(USES_BEFORE_CACHE));
    }

    /** @throws SetupError that tells how it is installed */
    static Path installed(S3Product product) {
        return OperatingSystem.onPath(product.program())
                .orElseThrow(() -> new SetupError("no " + product.program() + " on the PATH, which is " + product.name()
                        + ": " + product.remedy() + "; or name it by --binary FILE"));
    }

    private S3Place place(Path folder, S3Bucket keys, boolean copies) {
        List<Port> ports = Stream.generate((Supplier<Port>) Port::free)
                .limit(product.ports())
                .toList();
        return new S3Place(folder, ports, keys.accessKeyId(), keys.secretAccessKey(), copies, hasDefects());
    }

    private ServedS3 server(String id, S3Place place, Path log, Program program, S3Bucket keys) {
        return Unchecked.get("cannot prepare " + product.name(), () -> {
            List<String> arguments = new ArrayList<>(product.arguments(place));
            arguments.addAll(product.newerOptions(program));
            Node node = node(id, place, log, program.with(arguments));
            return new ServedS3(node, place, new Strays(product.strays(place)), keys.by("http://" + node.address()));
        });
    }

    /** A process of the product. What it leaves in its temporary folder goes with it. */
    Node node(String id, S3Place place, Path log, List<String> line) throws IOException {
        Map<String, String> environment = new TreeMap<>(product.environment(place));
        environment.put(
                "TMPDIR",
                Files.createDirectories(place.folder().resolve("temporary")).toString());
        return new Node(id, place.ports(), line, environment, log, c.trail());
    }

    static void awaitServing(ServedS3 served) {
        try (var objects = new S3Objects(served.bucket(), Listener.NONE)) {
            Wait.until(served.node().id() + " serves", START_LIMIT, served.node(), () -> {
                int status = objects.buckets().status();
                return status == 200 ? Seen.done(status) : Seen.notYet("status " + status);
            });
        }
    }
}
