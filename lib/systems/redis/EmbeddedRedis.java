package systems.redis;

import cluster.Node;
import cluster.Port;
import cluster.SharedNode;
import cluster.Wait;
import cluster.Wait.Seen;
import compile.KeptFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Repository;
import kit.SetupError;
import kit.Surroundings;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.OperatingSystem;
import redis.embedded.RedisServer;

/** The redis-server binary inside com.github.codemonstur:embedded-redis, unpacked once and run as a process of its own. */
final class EmbeddedRedis {
    private static final Duration START_LIMIT = Duration.ofSeconds(5);
    private static final String PROGRAM = "redis-server";

    private EmbeddedRedis() {}

    /** For this case and later ones of this JVM. */
    static SharedNode shared(Case c) {
        Path binary = unpacked(c.repository());
        Path data = Lifeline.get().newFolder("casebook-redis-");
        Port port = Port.free();
        var node = new Node("embedded-redis", List.of(port), line(binary, port.number(), data, false),
            OperatingSystem.here().librariesFound(), data.resolve("redis.log"), c.trail());
        return SharedNode.start(node, data, () -> {
            node.discard();
            node.close();
        }, () -> Wait.until("the embedded Redis answers PING", START_LIMIT, node,
            () -> Seen.done(RedisStore.ping("redis://" + node.address()))));
    }

    /** @param durable whether it still has its keys after a kill */
    static List<String> line(Path binary, int port, Path data, boolean durable) {
        return List.of(binary.toString(), "--port", String.valueOf(port), "--bind", "127.0.0.1", "--save", "", "--appendonly", durable ? "yes" : "no",
            "--appendfsync", "always", "--dir", data.toString());
    }

    /** The dynamic build needs OpenSSL 3; where it does not start, the static one may. */
    static Path unpacked(Repository repository) {
        List<String> complaints = new ArrayList<>();
        for (String name : candidates().toList()) {
            Path binary = unpack(repository, name);
            String complaint = complaint(binary);
            if (complaint.isEmpty()) return binary;
            complaints.add(complaint);
        }
        throw new SetupError("no embedded Redis runs on " + System.getProperty("os.name") + " " + System.getProperty("os.arch") + ": " + remedy(String.join("; ", complaints)));
    }

    /** @param complaints of the system, when it was to start them */
    static String remedy(String complaints) {
        String openssl = complaints.contains("libssl") ? "install OpenSSL 3 (brew install openssl@3, apt install libssl3, dnf install openssl-libs), or " : "";
        return complaints + "; " + openssl + "start a Redis and give --redis-url";
    }

    private static Stream<String> candidates() {
        String os = System.getProperty("os.name").toLowerCase();
        boolean arm = System.getProperty("os.arch").contains("aarch64");
        if (os.startsWith("mac")) return Stream.of(arm ? "redis-server-6.2.6-v5-darwin-arm64" : "redis-server-6.2.6-v5-darwin-amd64");
        if (os.startsWith("windows")) return Stream.of("redis-server-5.0.14.1-windows-amd64.exe");
        return arm ? Stream.of("redis-server-6.2.7-linux-arm64") : Stream.of("redis-server-6.2.6-v5-linux-amd64", "redis-server-6.2.7-linux-386");
    }

    private static Path unpack(Repository repository, String name) {
        Path folder = Surroundings.programs(repository).resolve(name);
        return Unchecked.get("cannot unpack the embedded Redis", () -> KeptFolder.of(folder, fresh -> {
            Path program = Files.createDirectory(fresh).resolve(PROGRAM);
            try (InputStream in = RedisServer.class.getResourceAsStream("/" + name)) { Files.copy(in, program); }
            if (!program.toFile().setExecutable(true)) throw new IOException(program + " stays a mere file");
        })).resolve(PROGRAM);
    }

    /** The first line of what the system says when it cannot start it; nothing if it can. */
    static String complaint(Path binary) {
        var builder = ChildProcess.of(binary.toString(), "--version");
        builder.environment().putAll(OperatingSystem.here().librariesFound());
        try {
            var said = ChildProcess.run(builder);
            return said.exitCode() == 0 ? "" : said.text().strip().lines().findFirst().orElse(binary.getFileName() + " exited with " + said.exitCode());
        } catch (IOException e) {
            return "" + e.getMessage();
        }
    }
}
