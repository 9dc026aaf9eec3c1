//DEPS org.apache.zookeeper:zookeeper:3.9.6
//DEPS io.dropwizard.metrics:metrics-core:4.1.12.1
//DEPS org.xerial.snappy:snappy-java:1.1.10.7
//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.AsyncCallback.StringCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * After a kill, a restart and a power loss, a server cannot load its database.
 *
 * <p>It needs Linux and root, to mount a file system image. The argument "control" syncs the disk after the kill.
 */
public class ZooKeeperLeavesLogGap {
    private static final int WRITES = 3;
    /** More than the log's buffer, so that a write reaches the file before its batch is synced. */
    private static final int VALUE_BYTES = 10_000;

    /** Keeps a batch open for a third of this time after its last write, so that the kill comes before its sync. */
    private static final int FLUSH_DELAY_MS = 9000;

    private static final int TIMEOUT_SECONDS = 60;

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("zookeeper-log-gap");
        int exitCode;
        try {
            exitCode = showsBug(folder, List.of(args).contains("control")) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder, boolean control) throws Exception {
        try (Disk disk = Disk.create(folder)) {
            try (Server first = Server.start(disk, FLUSH_DELAY_MS)) {
                disk.sync(); // as on a server that has run for a while
                for (int write = 1; write <= WRITES; write++) first.sendCreate("/unsynced" + write);
                awaitInLog(disk, "/unsynced" + WRITES);
            }
            if (control) disk.sync();
            try (Server second = Server.start(disk, 0)) {
                second.create("/after");
                try (Disk crashed = disk.afterPowerLoss()) {
                    return !loads(crashed);
                }
            }
        }
    }

    /** Takes the first step of a server's start. */
    private static boolean loads(Disk disk) throws IOException {
        var data = disk.root().resolve("data").toFile();
        var database = new ZKDatabase(new FileTxnSnapLog(data, data));
        try {
            database.loadDataBase();
        } catch (IllegalStateException e) {
            if (!e.toString().contains("cached out of order")) throw e;
            System.out.println(e.getMessage());
            return false;
        }
        if (database.getNode("/after") == null) throw new IOException("the acknowledged znode is missing");
        System.out.println("loads");
        return true;
    }

    private static void awaitInLog(Disk disk, String text) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (System.nanoTime() < deadline) {
            try (var log = Files.newInputStream(disk.root().resolve("data/version-2/log.1"))) {
                if (new String(log.readNBytes(WRITES * VALUE_BYTES), UTF_8).contains(text)) return;
            }
            Thread.sleep(10);
        }
        throw new TimeoutException(text + " is not in the log");
    }

    /** A standalone server, and a session on it. Closing it kills the process. */
    private record Server(Process process, ZooKeeper client) implements AutoCloseable {
        static Server start(Disk disk, int flushDelayMs) throws Exception {
            int port = freePort();
            Path config = Files.writeString(disk.image().resolveSibling("zoo.cfg"), """
                dataDir=%s
                clientPortAddress=127.0.0.1
                clientPort=%s
                admin.enableServer=false
                """.formatted(
                            disk.root().resolve("data"), port));
            Process process = new ProcessBuilder(
                            System.getProperty("java.home") + "/bin/java",
                            "-Dzookeeper.flushDelay=" + flushDelayMs,
                            "-cp",
                            System.getProperty("java.class.path"),
                            ZooKeeperServerMain.class.getName(),
                            config.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                var connected = new CountDownLatch(1);
                var client = new ZooKeeper("127.0.0.1:" + port, 30_000, event -> {
                    if (event.getState() == KeeperState.SyncConnected) connected.countDown();
                });
                if (!connected.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) throw new TimeoutException("no session");
                return new Server(process, client);
            } catch (Exception e) {
                process.destroyForcibly().onExit().join();
                throw e;
            }
        }

        void create(String path) throws Exception {
            client.create(path, new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }

        void sendCreate(String path) {
            StringCallback ignored = (_, _, _, _) -> {};
            client.create(
                    path, new byte[VALUE_BYTES], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, ignored, null);
        }

        @Override
        public void close() throws InterruptedException {
            process.destroyForcibly().waitFor();
            client.close();
        }

        private static int freePort() throws IOException {
            try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            }
        }
    }

    /** A real ext4 with default options. A copy of its image lacks what is only in its page cache. */
    private record Disk(Path image, Path root) implements AutoCloseable {
        static Disk create(Path folder) throws IOException {
            Path image = folder.resolve("before.img");
            run("mkfs.ext4", "-q", "-b", "4096", image.toString(), "512M");
            return mount(image, folder.resolve("before"));
        }

        void sync() throws IOException {
            run("sync", "--file-system", root.toString());
        }

        Disk afterPowerLoss() throws IOException {
            Path copy = image.resolveSibling("after.img");
            run("cp", image.toString(), copy.toString());
            return mount(copy, root.resolveSibling("after"));
        }

        @Override
        public void close() throws IOException {
            run("umount", "-l", root.toString());
        }

        private static Disk mount(Path image, Path root) throws IOException {
            Files.createDirectory(root);
            run("mount", "-o", "loop", image.toString(), root.toString());
            return new Disk(image, root);
        }

        private static void run(String... command) throws IOException {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) throw new IOException(command[0] + ": " + output);
        }
    }
}
