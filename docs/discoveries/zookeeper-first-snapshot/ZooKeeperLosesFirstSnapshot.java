//DEPS org.apache.zookeeper:zookeeper:3.9.6
//DEPS io.dropwizard.metrics:metrics-core:4.1.12.1
//DEPS org.xerial.snappy:snappy-java:1.1.10.7
//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;

/**
 * After an early power loss, members of a new ensemble cannot load their databases.
 *
 * <p>It needs Linux and root, to mount a file system image.
 */
public class ZooKeeperLosesFirstSnapshot {
    private static final String HOST = "127.0.0.1";

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("zookeeper-first-snapshot");
        int exitCode;
        try {
            exitCode = showsBug(folder) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder) throws Exception {
        System.setProperty("zookeeper.admin.enableServer", "false");
        try (Disk disk = Disk.create(folder)) {
            List<QuorumPeer> peers = startEnsemble(disk);
            for (QuorumPeer peer : peers) awaitServing(peer);
            var client = new ZooKeeper(HOST + ":" + peers.getFirst().getClientPort(), 30_000, _ -> {});
            client.create("/key", new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            Thread.sleep(1000); // lets the slowest member sync its log
            try (Disk crashed = disk.afterPowerLoss()) {
                boolean allLoad = true;
                for (QuorumPeer peer : peers) allLoad &= loads(crashed, peer);
                return !allLoad;
            }
        }
    }

    private static List<QuorumPeer> startEnsemble(Disk disk) throws IOException {
        Map<Long, QuorumServer> members = new HashMap<>();
        for (long id = 1; id <= 3; id++) members.put(id, new QuorumServer(id, freeAddress(), freeAddress()));
        List<QuorumPeer> peers = new ArrayList<>();
        for (long id : members.keySet()) {
            var data = disk.root().resolve("member" + id).toFile();
            var clients = ServerCnxnFactory.createFactory(freeAddress(), 10);
            var peer = new QuorumPeer(members, data, data, 3, id, 2000, 10, 5, 5, clients);
            peer.initialize();
            peer.start();
            peers.add(peer);
        }
        return peers;
    }

    private static void awaitServing(QuorumPeer peer) throws Exception {
        for (int attempt = 0; attempt < 200; attempt++) {
            var server = peer.getActiveServer();
            if (server != null && server.isRunning()) return;
            Thread.sleep(100);
        }
        throw new TimeoutException("no quorum");
    }

    /** Takes the first step of a member's start. */
    private static boolean loads(Disk disk, QuorumPeer peer) throws IOException {
        Path data = disk.root().resolve("member" + peer.getMyId());
        long size = Files.size(data.resolve("version-2/snapshot.0"));
        String member = peer.getServerState() + ", snapshot of " + size + " bytes: ";
        try {
            new ZKDatabase(new FileTxnSnapLog(data.toFile(), data.toFile())).loadDataBase();
            System.out.println(member + "loads");
            return true;
        } catch (IOException e) {
            if (!e.toString().contains("No snapshot found")) throw e;
            System.out.println(member + e.getMessage());
            return false;
        }
    }

    private static InetSocketAddress freeAddress() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new InetSocketAddress(HOST, socket.getLocalPort());
        }
    }

    /** A real ext4 with default options. A copy of its image lacks what is only in its page cache. */
    private record Disk(Path image, Path root) implements AutoCloseable {
        static Disk create(Path folder) throws IOException {
            Path image = folder.resolve("before.img");
            run("mkfs.ext4", "-q", "-b", "4096", image.toString(), "512M");
            return mount(image, folder.resolve("before"));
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
