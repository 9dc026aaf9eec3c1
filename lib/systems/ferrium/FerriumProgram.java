package systems.ferrium;

import systems.kv.ThisSystem;
import cluster.Port;
import deploy.Deployment;
import deploy.Launch;
import http.Http;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Skipped;
import kit.TextFile;
import kit.Unchecked;
import kit.os.BoundedRun;
import systems.kv.Certificates;
import systems.kv.Driver;
import systems.kv.TlsMode;
import systems.products.ReferenceServer;
import tls.KeyKind;

/** The server's program outside of any cluster: what it makes of its command line and its configuration file (docs/contracts/key-value.md#command-line, #configuration). */
public final class FerriumProgram {
    /** Within which a wrong start ends. */
    public static final Duration LIMIT = Duration.ofSeconds(10);
    /** Within which a good one serves. */
    public static final Duration START_LIMIT = Duration.ofSeconds(40);
    private static final String CONFIGURATION = "ferrium.toml";
    private final Case c;
    private final List<String> program;
    private final Certificates.Files files;
    private final AtomicInteger attempts = new AtomicInteger();

    private FerriumProgram(Case c, List<String> program) {
        this.c = c;
        this.program = program;
        files = Certificates.of(TlsMode.MTLS, c.workspace().newDataFolder("certificates"), KeyKind.EC_P256, List.of(1)).files(1);
    }

    /** The case is skipped where the target has no such file. */
    public static FerriumProgram of(Case c) {
        String target = c.options().target(c.header());
        if (!ThisSystem.HAVE_FILES.contains(target)) throw new Skipped(target + ": nodes have no configuration file");
        return new FerriumProgram(c, words(c));
    }

    /** As a case starts it, with the defects that are planted. */
    public static List<String> words(Case c) {
        var planted = c.options().defects().stream().flatMap(defect -> Stream.of("--defect", defect));
        return binary(c).map(file -> List.of(file.toString()))
            .orElseGet(() -> Stream.concat(ReferenceServer.command(c, "ferrium").stream(), planted).toList());
    }

    /** Empty for the reference server. */
    public static Optional<Path> binary(Case c) {
        if (!c.options().target(c.header()).equals("ferrium")) return Optional.empty();
        return Optional.of(Driver.program(c, ThisSystem.program(c.options()), "no ferrium-server: give --binary FILE"
            + " or FERRIUM_BINARY; it is built by cargo build --release --bin ferrium-server"));
    }

    /**
     * What came of a run.
     *
     * @param outcome {@code exit 1}, or {@code runs on}
     * @param leavesData whether there is anything but its configuration afterwards, in its data folder or where it was started
     */
    public record Ended(String outcome, String output, String errors, boolean leavesData) {}

    /** One start, with addresses and a data folder of its own, and a complete configuration that is valid until the case changes it. */
    public Attempt attempt() { return new Attempt(attempts.incrementAndGet()); }

    /** As {@link #attempt}, with certificates for mutual TLS. */
    public Attempt secured() {
        Attempt made = attempt();
        made.config.secure(files, TlsMode.MTLS);
        return made;
    }

    public final class Attempt {
        private final String name;
        private final Path folder;
        private final List<Port> ports = Stream.generate(Port::free).limit(3).toList();
        private final ConfigWriter config;
        private String text;

        private Attempt(int number) {
            name = "run-" + number;
            folder = c.workspace().newDataFolder(name);
            ports.forEach(c::closeAtEnd);
            var self = new ConfigWriter.Peer(1, http(), grpc(), ports.get(2).address());
            config = new ConfigWriter(self, List.of(self), data());
        }

        public String http() { return ports.get(0).address(); }

        public String grpc() { return ports.get(1).address(); }

        public Path data() { return folder.resolve("data"); }

        /** Any file of this attempt alone. */
        public Path file(String other) { return folder.resolve(other); }

        /** Sets a value of the configuration; null drops it. */
        public Attempt set(String key, Object value) {
            config.mutate(key, value);
            return this;
        }

        /** In place of what the configuration would be. */
        public Attempt text(String other) {
            text = other;
            return this;
        }

        public String text() { return text == null ? config.text() : text; }

        private List<String> line(String... more) {
            Path file = Unchecked.get(() -> Files.writeString(folder.resolve(CONFIGURATION), text()));
            return Stream.of(program, List.of("--config", file.toString()), List.of(more)).flatMap(List::stream)
                .toList();
        }

        /** With its configuration and further arguments, to its end. */
        public Ended run(String... more) { return heard(line(more)); }

        /** With these arguments alone. */
        public Ended bare(String... arguments) { return heard(Stream.concat(program.stream(), Stream.of(arguments)).toList()); }

        private Ended heard(List<String> line) {
            ports.forEach(Port::release);
            Path output = c.workspace().file("nodes").resolve(name + ".out");
            Path errors = output.resolveSibling(name + ".err");
            var builder = ChildProcess.of(line).directory(folder.toFile()).redirectOutput(output.toFile()).redirectError(errors.toFile());
            return Unchecked.get("cannot run " + line, () -> {
                Files.createDirectories(output.getParent());
                OptionalInt exit = BoundedRun.of(builder, LIMIT);
                String outcome = exit.isPresent() ? "exit " + exit.getAsInt() : "runs on";
                var heard = new Ended(outcome, TextFile.of(output), TextFile.of(errors), leavesData());
                c.trail().note(name + " ran " + String.join(" ", line.subList(program.size(), line.size())) + "\n" + heard);
                return heard;
            });
        }

        private boolean leavesData() {
            return Leftovers.entries(folder).stream().anyMatch(file -> !file.endsWith(CONFIGURATION));
        }

        /** Lets another one have its addresses. */
        public void free() { ports.forEach(Port::release); }

        /** Starts it for as long as the case runs. */
        public void start(String... more) { Deployment.local(c).add(name, _ -> Launch.of(line(more)).onPorts(ports)).start(); }
    }

    /** The id of the node that serves at this address now; -1 when none does. */
    public static long idAt(String address) {
        return Http.probe(address, "/metrics", Duration.ofSeconds(2)).map(metrics -> metrics.number("id")).orElse(-1L);
    }
}
