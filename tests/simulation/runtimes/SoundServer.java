package simulation.runtimes;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Repository;
import kit.os.OperatingSystem;

/** The servers of this folder, one for each runtime. In a command, {@code @} stands for the folder of the build. */
enum SoundServer {
    C_WITH_OPENSSL("gcc", "gcc -O1 -pthread -o server server.c -lssl -lcrypto", "@/server"),
    GO_WITH_CGO("go", "cd go && CGO_ENABLED=1 go build -o ../server", "@/server"),
    GO_WITHOUT_CGO("go", "cd go && CGO_ENABLED=0 go build -o ../server", "@/server"),
    TOKIO_WITH_RUSTLS(
            "cargo",
            "cd rust && touch src/main.rs && cargo build -q && cp \"$CARGO_TARGET_DIR/debug/server\" ..",
            "@/server"),
    JAVA_17_WITH_NETTY(java17()),
    JAVA_25_WITH_NETTY(System.getProperty("java.home")),
    PYTHON_WITH_ASYNCIO(
            "python3", "ln -s \"$(python3 -c 'import sys; print(sys.executable)')\" python", "@/python @/server.py"),
    NODE("node", "true", "node @/server.js"),
    ERLANG("erlc", "erlc server.erl", "erl -noshell -pa @ -run server main"),
    RUBY("ruby", "true", "ruby @/server.rb");

    /** Ends the line of each server without which it loses values. */
    private static final String SYNC_LINE = "syncs the value";

    private final String tool;
    private final String build;
    private final String command;

    SoundServer(String tool, String build, String command) {
        this.tool = tool;
        this.build = build;
        this.command = command;
    }

    SoundServer(String jdk) {
        this(
                jdk + "/bin/javac",
                "mkdir jars && cp $NETTY_JARS jars && '" + jdk + "/bin/javac' -cp 'jars/*' -d . NettyServer.java",
                jdk + "/bin/java -XX:TieredStopAtLevel=1 -cp @:@/jars/* simulation.runtimes.NettyServer");
    }

    /** GitHub's runners set this variable, and Debian has that folder. */
    private static String java17() {
        return System.getenv().getOrDefault("JAVA_HOME_17_X64", "/usr/lib/jvm/java-17-openjdk-amd64");
    }

    /** Builds it in an empty folder, and returns its command. The test is skipped without the runtime. */
    List<String> build(Path folder, boolean losesValues) throws IOException {
        assumeTrue(
                Files.isExecutable(Path.of(tool))
                        || OperatingSystem.onPath(tool).isPresent(),
                "needs " + tool);
        Path sources = Repository.find().root().resolve("tests/simulation/runtimes");
        for (Path source : Leftovers.tree(sources).filter(Files::isRegularFile).toList()) {
            Path copy = folder.resolve(sources.relativize(source));
            Files.createDirectories(copy.getParent());
            List<String> lines = Files.readAllLines(source);
            if (losesValues) lines.removeIf(line -> line.endsWith(SYNC_LINE));
            Files.write(copy, lines);
        }
        ProcessBuilder builder = ChildProcess.of("sh", "-ec", build).directory(folder.toFile());
        String target = Repository.find().cache().resolve("runtimes").toString();
        builder.environment().putAll(Map.of("NETTY_JARS", nettyJars(), "CARGO_TARGET_DIR", target));
        ChildProcess.Said built = ChildProcess.run(builder);
        assertThat(built.text(), built.exitCode(), is(0));
        return Stream.of(command.split(" "))
                .map(word -> word.replace("@", folder.toString()))
                .toList();
    }

    private static String nettyJars() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> jar.matches(".*/netty-(buffer|codec-(base|http)|common|resolver|transport)-4.*"))
                .collect(Collectors.joining(" "));
    }
}
