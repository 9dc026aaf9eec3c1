package systems.products.chronik;

import deploy.Addresses;
import deploy.Addresses.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.SetupError;
import links.Question;
import systems.log.ClusterConfig;

/**
 * The configuration files of a cluster (docs/contracts/log.md#how-chronik-is-run). Some ports follow from a node's id,
 * so clusters side by side have different ids: clients and peers know node i as {@code idBase + i}.
 */
record ChronikConfig(ClusterConfig config, Addresses addresses, int idBase, Ports kafka, Ports wal, Ports raft) {
    private static final int ADMIN = 10_000;
    private static final int UNIFIED = 6091;
    private static final int METRICS = 13_000;
    private static final int ID_STEP = 10;
    private static final int LAST_BASE = 890;

    /** @param idBase empty for the first whose ports are free; the other bases as in {@link Addresses#forClients} */
    static ChronikConfig of(ClusterConfig config, Optional<Integer> idBase, int baseKafka, int baseRaft) {
        for (int base = idBase.orElse(0); ; base += ID_STEP) {
            var all = new Addresses(config.ids(), config.links(), config.name());
            var made = new ChronikConfig(
                    config,
                    all,
                    base,
                    all.forClients(baseKafka),
                    all.forPeers("wal", Question.HTTP, 0),
                    all.forPeers("raft", Question.HTTP2, baseRaft));
            try {
                for (int first : List.of(ADMIN, UNIFIED, METRICS)) all.chosen(first + base + 1);
                return made;
            } catch (SetupError taken) {
                if (idBase.isPresent() || base == LAST_BASE) throw taken;
            }
        }
    }

    String admin(int d) {
        return "127.0.0.1:" + (ADMIN + idBase + d);
    }

    /** The file of node s, which finds its peers at the links. */
    String toml(int s, Path folder) {
        var lines = new ArrayList<>(List.of(
                "enabled = true",
                "auto_recover = true",
                "node_id = " + (idBase + s),
                "data_dir = \"" + folder + "\"",
                "replication_factor = " + config.nodeCount(),
                "min_insync_replicas = " + config.quorum()));
        config.extraProperties().forEach((name, value) -> lines.add(name + " = " + value));
        lines.addAll(List.of("[bind]", told(s, s), "[advertise]", told(s, s)));
        for (int d : config.ids()) lines.addAll(List.of("[[peers]]", "id = " + (idBase + d), told(s, d)));
        return String.join("\n", lines) + "\n";
    }

    private String told(int s, int d) {
        return "kafka = \"%s\"\nwal = \"%s\"\nraft = \"%s\"".formatted(kafka.at(d), wal.told(s, d), raft.told(s, d));
    }
}
