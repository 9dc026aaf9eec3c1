package cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Patience;
import kit.Together;
import kit.Unchecked;
import kit.os.BoundedRun;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;

/** Saves what the threads of stalled nodes are doing, as {@code NODE.stacks.txt} beside each node's log. */
public final class Stacks {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final String SUFFIX = ".stacks.txt";
    private static final int HEADER_BYTES = 1 << 16;

    private Stacks() {}

    /** The stacks of JVMs, and the kernel's view of other programs. The nodes go on running. */
    public static void save(List<Node> nodes) {
        Together.each(nodes, node -> save(node, false));
    }

    /** For nodes that are not needed any more: also the stacks of Go programs, which exit after printing them. */
    public static void saveBeforeEnd(List<Node> nodes) {
        Together.each(nodes, node -> save(node, true));
    }

    /** The {@linkplain BlockedThreads blocked threads} in the saved stacks of a cluster, each after its node. */
    public static List<String> blockedThreads(Path logFolder, String cluster) {
        List<String> lines = new ArrayList<>();
        for (Path file : Leftovers.entries(logFolder).stream().sorted().toList()) {
            String name = file.getFileName().toString();
            if (!name.startsWith(cluster + "-") || !name.endsWith(SUFFIX)) continue;
            String node = name.substring(cluster.length() + 1, name.length() - SUFFIX.length());
            BlockedThreads.in(Unchecked.get(() -> Files.readString(file, ISO_8859_1)))
                    .forEach(line -> lines.add(node + ": " + line));
        }
        return lines;
    }

    private static void save(Node node, boolean mayEnd) {
        if (!node.isJudgedAndAwake()) return;
        Path file = node.log().resolveSibling(node.id() + SUFFIX);
        for (ProcessHandle process : node.processes())
            Unchecked.quietly(() -> {
                Path program = Path.of(process.info().command().orElse("unknown"));
                Files.writeString(file, "=== pid " + process.pid() + ", " + program + "\n", CREATE, APPEND);
                Files.write(file, OperatingSystem.here().threadWaits(process.pid()), APPEND);
                if (program.endsWith("java")) dumpJvm(process, file);
                else if (mayEnd && isGo(program)) dumpGo(node, process, file);
            });
    }

    private static void dumpJvm(ProcessHandle jvm, Path file) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var _ = BoundedRun.of(
                ChildProcess.of(jcmd, String.valueOf(jvm.pid()), "Thread.print", "-l")
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(file.toFile())),
                LIMIT);
    }

    /** Go's linker puts its build id near the start: as an ELF note of type 4, or as text. */
    private static boolean isGo(Path program) throws IOException {
        try (var in = Files.newInputStream(program)) {
            String header = new String(in.readNBytes(HEADER_BYTES), ISO_8859_1);
            return header.contains("\4\0\0\0Go\0\0") || header.contains("Go build ID");
        }
    }

    private static void dumpGo(Node node, ProcessHandle process, Path file) throws IOException {
        try (var log = Files.newInputStream(node.log());
                var out = Files.newOutputStream(file, APPEND)) {
            log.skipNBytes(Files.size(node.log()));
            node.mayExit();
            ServerProcess.send("QUIT", List.of(process));
            Patience.lastWhile(gone -> !gone, LIMIT, () -> ProcessTable.isGone(process));
            log.transferTo(out);
        }
    }
}
