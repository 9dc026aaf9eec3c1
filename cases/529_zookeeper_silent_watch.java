///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A client of ZooKeeper 3.8.4 that watches a tree for good hears nothing of it any more once it has looked at its root with an ordinary watch. In 3.9.4 it does.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN ZooKeeperSilentWatch
//DEPS ../lib/Casebook.java
//DEPS org.apache.zookeeper:zookeeper:3.9.5
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 200
//MEMORY_MIB 500

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import kit.Case;
import kit.SetupError;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import systems.KeyValue;
import systems.kv.Api;
import systems.published.Releases;

/** Source: https://issues.apache.org/jira/browse/ZOOKEEPER-4466. Mended in 3.9.0. */
class ZooKeeperSilentWatch {
    static void main(String[] args) {
        Case.run(args, ZooKeeperSilentWatch::check);
    }

    private static final int SESSION_MS = 30_000;
    private static final String TREE = "/tree";
    private static final String LEAF = TREE + "/leaf";

    static void check(Case c) {
        new Releases("3.8.4", "3.9.4").judge(c, run -> {
            try (var cluster = KeyValue.cluster(c)
                            .named(run.name())
                            .nodes(1)
                            .shelf("ApacheZooKeeper", "org.apache.zookeeper:zookeeper:" + run.release())
                            .start();
                    var client = new ZooKeeper(cluster.node(1).address(Api.HTTP), SESSION_MS, event -> {})) {
                return silent(client);
            } catch (IOException | KeeperException | ExecutionException e) {
                throw new SetupError("ZooKeeper " + run.release() + " does not serve: " + e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SetupError("interrupted", e);
            }
        });
    }

    private static Optional<String> silent(ZooKeeper client)
            throws KeeperException, InterruptedException, ExecutionException {
        Queue<String> heard = new ConcurrentLinkedQueue<>();
        client.create(TREE, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.addWatch(
                TREE, event -> heard.add(event.getType() + " " + event.getPath()), AddWatchMode.PERSISTENT_RECURSIVE);
        client.getData(TREE, event -> {}, null);
        client.setData(TREE, new byte[1], -1);
        client.create(LEAF, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        hearAll(client);
        return heard.contains("NodeCreated " + LEAF)
                ? Optional.empty()
                : Optional.of("of a new leaf its watcher hears nothing, only " + List.copyOf(heard));
    }

    /** A client is told in order: what happened before it asks, it hears before the answer. */
    private static void hearAll(ZooKeeper client) throws InterruptedException, ExecutionException {
        var answered = new CompletableFuture<Integer>();
        client.exists(TREE, false, (code, path, context, stat) -> answered.complete(code), null);
        answered.get();
    }
}
