package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;

import deploy.Deployment;
import deploy.NodeGroup;
import driver.KeyValueServer;
import driver.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"key-value, --lang python, 210, 206, 248", "log, --lang python --log, 109, 102, 144"})
    void aServerWithoutALeaderPassesUntilItForgets(
            String kind, String flags, String alone, String withPeers, String hunt) throws IOException {
        var user = new UserFolder(folder);
        user.copy("tests/systems/own", "single.py");
        user.newDriver("own.yaml", flags.split(" "));
        Files.writeString(folder.resolve("own.yaml"), """
            kind: %s
            nodes: 1
            command: python3 ./single.py {client.port} {data}
            client: python3 ./own-client.py
            features: transfer-leader
            """.formatted(kind));
        String hunted = hunt + " --driver own.yaml --seed 1 --minutes 0 --shrink-minutes 0";
        String output = user.run(alone + " " + withPeers + " " + hunted + " --min 2 --jobs 1", 0);
        assertThat(output, containsString("[" + withPeers + "] SKIP  " + REASON));
        assertThat(output, stringContainsInOrder("left out: ", "cut, ", "transfer-leader (" + REASON + ")"));

        user.edit("single.py", "sys.argv[2] + \"/single.db\"", "\":memory:\"");
        assertThat(user.run(hunted, 1), containsString("FAIL " + hunt + "/"));
    }
}
