package systems.s3;

import cluster.Node;
import cluster.OlderRelease;
import cluster.Port;
import cluster.Program;
import cluster.Script;
import cluster.SharedNode;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployment;
import deploy.Launch;
import deploy.LocalSite;
import deploy.NodeGroup;
import fault.BreakableNode;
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
import kit.SetupError;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.OperatingSystem;
import systems.s3.products.S3Place;
import systems.s3.products.S3Product;

/** Starts a product, and waits until it serves. @param binary its program, in place of the one on the PATH */
record S3Start(Case c, S3Product product, Optional<Path> binary) {
    private static final Map<String, Shared> SHARED = new ConcurrentHashMap<>();
    private static final int USES_BEFORE_CACHE = 4;
    private static final Duration START_LIMIT = Duration.ofSeconds(100);
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(2);

    /** What a case asks of a server of its own. */
    enum Wish {
        /** Its folder is a disk that can lose power. */
        LOSSY_DISK,
        /** It begins as the program of {@code --old-binary}. */
        OLDER_RELEASE,
        /** Other nodes will come, which keep copies. */
        COPIES
    }

    /** For one case, which it ends with. It has this bucket. */
    ServedS3 ofCase(Deployment deployment, S3Bucket bucket, Wish... wishes) {
        Set<Wish> wished = Set.of(wishes);
        Path folder = c.workspace().freshDataFolder(product.name());
        deployment.onLossyDisks(wished.contains(Wish.LOSSY_DISK)).useFolders(List.of(folder));
        S3Place place = place(folder, bucket, wished.contains(Wish.COPIES));
        Node node = deployment.add(folder.getFileName().toString(), _ -> launch(place, program()));
        ServedS3 served = c.closeAtEnd(served(node, place, bucket)); // also when it never serves
        deployment.manage(NodeGroup.NODE, new BreakableNode(c, node, () -> answers(served.bucket())));
        if (wished.contains(Wish.OLDER_RELEASE)) deployment.beginAs(OlderRelease.ofProgram(c.options()));
        deployment.launch(deployment.ids());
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
        S3Place place = place(folder, keys, false);
        Node node = LocalSite.detached(product.name(), launch(place, program), folder.resolve("log"), c.trail());
        ServedS3 served = served(node, place, keys);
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

    private ServedS3 served(Node node, S3Place place, S3Bucket keys) {
        node.answersCurl(() -> "-i http://" + node.address() + "/");
        return new ServedS3(node, place, new Strays(product.strays(place)), keys.by("http://" + node.address()));
    }

    private static boolean answers(S3Bucket bucket) {
        try (var http = bucket.client(PROBE_LIMIT, Listener.NONE)) {
            return new SignedRequest(http, bucket, "GET", "/").succeeds();
        }
    }

    private Launch launch(S3Place place, Program program) {
        return Unchecked.get("cannot prepare " + product.name(), () -> {
            List<String> arguments = new ArrayList<>(product.arguments(place));
            arguments.addAll(product.newerOptions(program));
            return launch(place, program.with(arguments));
        });
    }

    /** A process of the product. What it leaves in its temporary folder goes with it. */
    Launch launch(S3Place place, List<String> line) throws IOException {
        Map<String, String> environment = new TreeMap<>(product.environment(place));
        environment.put(
                "TMPDIR",
                Files.createDirectories(place.folder().resolve("temporary")).toString());
        return Launch.of(line).onPorts(place.ports()).withEnvironment(environment);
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
