package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;

import deploy.Deployment;
import deploy.NodeGroup;
import driver.KeyValueServer;
import driver.Place;
import hunt.Hunt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import runner.UserFolder;
import systems.KeyValue;
import systems.ReplicatedLog;
import systems.rimio.Rimio;
import systems.sql.SqlCluster;

/** A server that runs as one node is tested, and whatever needs peers is left out with that reason. */
class OneNodeTest {
    private static final String REASON = "it needs peers, and the server runs as one node";

    @TempDir
    private Path folder;

    static List<Case.Body> clustersWithPeers() {
        return List.of(
                c -> KeyValue.cluster(c).nodes(3).launch(),
                c -> KeyValue.cluster(c).nodes(99),
                c -> KeyValue.cluster(c).nodes(1).later(2).launch(),
                c -> KeyValue.cluster(c).anyTopology().links().launch(),
                c -> ReplicatedLog.cluster(c).nodes(99),
                c -> SqlCluster.start(c, SqlCluster.Need.PARTITIONS),
                c -> Rimio.cluster(c).nodes(3));
    }

    @ParameterizedTest
    @MethodSource("clustersWithPeers")
    void aCaseThatNeedsPeersIsSkipped(Case.Body body) {
        Result result = TestCase.run(folder, List.of("--nodes", "1"), body);
        assertThat(result.reason(), is(REASON));
        assertThat(result.verdict(), is(Verdict.SKIP));
    }

    @Test
    void aNodeHasTheAddressOfItsPeerPort() {
        var own = new OwnServer<KeyValueServer>(new TinyDriver("none"), "Tiny", "ports", "");
        Result result = TestCase.run(folder, c -> {
            var group = NodeGroup.numbered("", List.of(1, 2));
            Place node = new OwnNodes(c, Deployment.local(c).withLinks(true), group, own).place(2);
            c.check("peer-port.is-its-own", node.hostOf("peer") + ":" + node.portOf("peer"), is(node.peer(2, "peer")));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private UserFolder writeDriver(String kind, String... flags) throws IOException {
        var user = new UserFolder(folder);
        user.copy("tests/systems/own", "single.py");
        user.newDriver("own.yaml", flags);
        Files.writeString(folder.resolve("own.yaml"), """
            kind: %s
            nodes: 1
            command: python3 ./single.py {client.port} {data}
            client: python3 ./own-client.py
            features: transfer-leader
            """.formatted(kind));
        return user;
    }

    private Result run(Verdict expected, String flags, Case.Body body) throws IOException {
        List<String> options = new ArrayList<>(List.of(flags.split(" ")));
        options.addAll(List.of("--driver", folder.resolve("own.yaml").toString()));
        Result result = TestCase.run(Files.createTempDirectory(folder, "run"), options, body);
        assertThat(result.reason() + result.checksWith(Verdict.FAIL), result.verdict(), is(expected));
        return result;
    }

    private void passesUntilItForgets(UserFolder user, Case.Body hunt) throws IOException {
        String flags = "--seed 1 --choose disk-mode=real --shrink-minutes 0";
        assertThat(
                run(Verdict.PASS, flags + " --minutes 0", hunt).notes(),
                hasItem(stringContainsInOrder("left out: cut, ", "throttle, transfer-leader (" + REASON + ")")));
        user.edit("single.py", "sys.argv[2] + \"/single.db\"", "\":memory:\"");
        run(Verdict.FAIL, flags + " --faults kill", hunt);
    }

    @Tag("long")
    @Test
    void aStoreThatNamesNoLeaderIsTested() throws IOException {
        UserFolder user = writeDriver("key-value", "--lang", "python");
        run(Verdict.PASS, "--seed 1", c -> {
            try (var cluster = KeyValue.cluster(c).nodes(3).orOneNode().start()) {
                c.check("cluster.has-one-node", cluster.ids(), contains(1));
                cluster.stepWithPeers("a follower is killed", () -> cluster.kill(2));
                cluster.killAndServeOn(cluster.waitForLeader(cluster.bounds().failover()));
                c.check("restarted.serves", cluster.client().set("key", "value").acked(), is(true));
            }
        });
        passesUntilItForgets(user, c -> Hunt.run(c, setup -> KeyValue.huntTarget(c, setup)));
    }

    @Tag("long")
    @Test
    void aLogThatNamesNoLeaderIsTested() throws IOException {
        UserFolder user = writeDriver("log", "--lang", "python", "--log");
        assertThat(
                run(Verdict.SKIP, "--seed 1", c -> ReplicatedLog.cluster(c).start())
                        .reason(),
                is(REASON));
        passesUntilItForgets(user, c -> Hunt.run(c, setup -> ReplicatedLog.huntTarget(c, setup)));
    }
}
