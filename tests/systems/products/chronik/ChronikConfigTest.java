package systems.products.chronik;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Port;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.SetupError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import systems.log.Bounds;
import systems.log.ClusterConfig;

class ChronikConfigTest {
    private static final ClusterConfig TWO = new ClusterConfig("", 2, true, 1000, Map.of(), new Bounds(1));
    private final ChronikConfig first = ChronikConfig.of(TWO, Optional.empty(), 0, 0);

    @AfterEach
    void giveBack() {
        first.addresses().close();
    }

    @Test
    void portsFollowFromIds() {
        int id = first.idBase() + 2;
        assertThat(
                first.addresses().boundBy(2).stream().map(Port::number).toList(),
                hasItems(10_000 + id, 6091 + id, 13_000 + id));
        assertThat(first.admin(2), is("127.0.0.1:" + (10_000 + id)));
    }

    /** A node that was started binds its ports after a while. */
    @Test
    void idsStayTakenWhileNodesBegin() {
        TWO.ids().forEach(id -> first.addresses().boundBy(id).forEach(Port::release));
        var second = ChronikConfig.of(TWO, Optional.empty(), 0, 0);
        second.addresses().close();
        assertThat(Math.abs(second.idBase() - first.idBase()), greaterThan(2));
    }

    @Test
    void idsThatWereAskedForAreRefusedWhenTaken() {
        assertThrows(SetupError.class, () -> ChronikConfig.of(TWO, Optional.of(first.idBase()), 0, 0));
    }

    /** Peers are found at the links, a node itself and clients are not. */
    @Test
    void theFileOfANodeNamesLinks() {
        List<String> lines = first.toml(1, Path.of("data")).lines().toList();
        assertThat(
                lines,
                hasItems(
                        "node_id = " + (first.idBase() + 1),
                        "data_dir = \"data\"",
                        "replication_factor = 2",
                        "min_insync_replicas = 2",
                        "raft = \"127.1.1.2:" + first.raft().number(2) + "\""));
        assertThat(lines.get(lines.indexOf("[bind]") + 3), startsWith("raft = \"127.1.1.1:"));
        assertThat(
                lines.stream()
                        .filter(("kafka = \"" + first.kafka().at(2) + "\"")::equals)
                        .count(),
                is(1L));
    }
}
