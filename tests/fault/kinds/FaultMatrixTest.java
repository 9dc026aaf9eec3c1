package fault.kinds;

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.Script;
import fault.DiskError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kit.Case;
import kit.Repository;
import kit.TestCase;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import systems.Database;
import systems.FetchBox;
import systems.KeyValue;
import systems.ReplicatedLog;
import systems.coordination.Coordination;
import systems.database.Orders;
import systems.fetchbox.ManyJobs;
import systems.own.DrivenCluster.Need;
import systems.queue.Queues;
import systems.rimio.BlobClients;
import systems.rimio.Rimio;
import systems.s3.JudgedBucket;
import systems.s3.LinkedBucket;
import systems.s3.ObjectClients;
import systems.sql.SqlCluster;

/**
 * The table of docs/reference/faults.md: each fault hits each kind of server.
 * {@link ServiceFaultsTest} does so for services.
 */
@Tag("nightly")
class FaultMatrixTest {
    /** A server without peers has only the link from its clients. */
    private static final String NO_PEERS = "cut-one-way";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private void run(String system, List<String> flags, Case.Body body) {
        List<String> all =
                Stream.concat(flags.stream(), Stream.of("--timeout", "900")).toList();
        EveryFault.assertPasses(TestCase.runOn(system, folder, all, body));
    }

    /** Two releases of a JBang script, which differ in a system property. */
    private List<String> twoReleases(String script, String... jvmOptions) throws IOException {
        List<String> words = new ArrayList<>(Script.of(script, Repository.find(), Map.of()).command().stream()
                .map(word -> "'" + word + "'")
                .toList());
        words.add(1, "-Drelease=\"$0\"");
        words.addAll(1, List.of(jvmOptions));
        return EveryFault.twoReleases(
                folder,
                Files.writeString(
                        folder.resolve("program"), "#!/bin/sh\nexec " + String.join(" ", words) + " \"$@\"\n"));
    }

    @Test
    void objectStore() throws IOException {
        run("rimio", twoReleases("reference/rimio.java"), c -> {
            var cluster = Rimio.cluster(c)
                    .nodes(3)
                    .minWriteReplicas(2)
                    .links()
                    .onLossyDisks()
                    .upgradable()
                    .start();
            try (var _ = BlobClients.on(c, cluster)) {
                EveryFault.apply(c, cluster, "clock-skew");
                // the first request after a start loads SQLite, whose driver runs uname: a short-lived program
                var first = cluster.node(1).blobs().put(cluster.path("first"), c.bytes(1));
                c.require("put.answers-201", first.status(), is(201));
                EveryFault.apply(c, cluster, FaultKinds.named("clock-skew"));
            }
        });
    }

    @Test
    void log() {
        run("kafka", List.of(), c -> {
            var cluster = ReplicatedLog.cluster(c)
                    .property("log.flush.interval.messages", "1")
                    .links()
                    .onLossyDisks()
                    .upgradable()
                    .start();
            EveryFault.apply(c, cluster);
        });
    }

    @Test
    void keyValue() throws IOException {
        Optional<Path> etcd = OperatingSystem.onPath("etcd");
        assumeTrue(etcd.isPresent(), "no etcd on the PATH");
        List<String> flags = new ArrayList<>(EveryFault.twoReleases(folder, etcd.get()));
        flags.addAll(List.of("--driver", "tests/deploy/remote/EtcdByJson.java"));
        // the built-in driver asks etcd for its version, which is the same for two copies
        run(
                "ferrium",
                flags,
                c -> KeyValue.cluster(c).upgradable().start().node(1).upgrade());
        run("ferrium", List.of("--target", "etcd"), c -> {
            var cluster = KeyValue.cluster(c).links().onLossyDisks().start();
            var load = cluster.load(2, 1);
            EveryFault.apply(c, cluster, "upgrade");
            cluster.waitForAcks(cluster.bounds().quorumBack(), load, 1);
        });
    }

    @Test
    void pipeline() throws IOException {
        run("fetchbox", twoReleases("reference/fetchbox.java", "-Dledger.journal=DELETE"), c -> {
            var box = FetchBox.pipeline(c).links().onLossyDisks().upgradable().start();
            var jobs = ManyJobs.on(c, box);
            try (var poster = Executors.newSingleThreadScheduledExecutor()) {
                poster.scheduleWithFixedDelay(() -> jobs.post(1), 0, 300, TimeUnit.MILLISECONDS);
                // bounds the backlog: on a slow machine, the retries of all jobs since a restart overload the server
                poster.scheduleWithFixedDelay(jobs::answers, 3, 3, TimeUnit.SECONDS);
                EveryFault.apply(c, box);
            }
        });
    }

    @Test
    void s3() throws IOException {
        run("s3", twoReleases("servers/s3proxy.java"), c -> {
            JudgedBucket.upgradable(c).node(1).upgrade();
            var linked = LinkedBucket.of(c, JudgedBucket.onLossyDisk(c));
            try (var _ = ObjectClients.on(c, linked.bucket(), "objects", false)) {
                EveryFault.apply(
                        c, linked, "upgrade", "slow-disk", "stall-disk", "torn-write"); // S3Proxy never calls fsync
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void database(int replicas) {
        run("database", List.of("--target", "postgres@12.3.0,12.6.0"), c -> {
            var database = Database.cluster(c)
                    .replicas(replicas)
                    .links()
                    .onLossyDisks()
                    .upgradable()
                    .start();
            var orders = Orders.in(c, database);
            EveryFault.apply(c, database, replicas == 0 ? new String[] {NO_PEERS, "cut-between"} : new String[0]);
            orders.awaitMore();
            orders.stop();
            c.check("acknowledged.is-there", Orders.missing(database, orders.acknowledged()), is(empty()));
        });
    }

    /** Its network faults need a private network, which a case within this JVM cannot enter. */
    @Test
    void sql() {
        String[] ofNetwork = FaultKinds.IN_REAL_TIME.stream()
                .filter(kind -> kind.has(Trait.ON_NETWORK))
                .map(FaultKind::name)
                .toArray(String[]::new);
        run("sql", List.of(), c -> {
            var cluster = SqlCluster.start(c, SqlCluster.Need.LOSSY_DISKS);
            var work = cluster.work();
            EveryFault.apply(c, cluster, ofNetwork);
            work.check();
        });
    }

    @Test
    void queue() throws IOException {
        Optional<Path> nats = OperatingSystem.onPath("nats-server");
        assumeTrue(nats.isPresent(), "no nats-server, 2.10 or later, on the PATH");
        List<String> flags = new ArrayList<>(EveryFault.twoReleases(folder, nats.get()));
        flags.addAll(List.of("--driver", "drivers/NatsWorkQueues.java"));
        run("queue", flags, c -> {
            var queues = Queues.start(c, Need.LINKS, Need.LOSSY_DISKS, Need.TWO_RELEASES);
            queues.work();
            EveryFault.apply(c, queues);
        });
    }

    @Test
    void coordination() {
        run("coordination", List.of("--target", "zookeeper@3.9.4,3.9.5"), c -> {
            var cluster = Coordination.start(c, Need.LINKS, Need.LOSSY_DISKS, Need.TWO_RELEASES);
            cluster.work();
            EveryFault.apply(c, cluster, "full-disk", "fail-write", "kill", "stop");
            // after the power losses: ZooKeeper leaves the log of an ended process unsynced (servers.md)
            for (String end : List.of("kill", "stop")) EveryFault.apply(c, cluster, FaultKinds.named(end));
            // without a restart: ZooKeeper may refuse the log that it wrote after a disk error (servers.md)
            cluster.node(2).mayCrash();
            var error = new DiskError(cluster.node(2).findLossyDisk().orElseThrow(), "write").in(c);
            cluster.pass(Duration.ofSeconds(5));
            error.undo();
            c.check("fail-write.hits", error.miss(), is(Optional.empty()));
            cluster.node(1).mayCrash();
            try (var _ = cluster.node(1).fillDisk()) {
                cluster.pass(Duration.ofSeconds(5));
            }
        });
    }
}
