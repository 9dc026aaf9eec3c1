package systems.sql;

import driver.Place;
import driver.SqlServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.Case;
import kit.SeededDefect;
import systems.database.planted.Defect;
import systems.database.planted.FalseConnections;
import systems.products.postgres.PostgresReplicas;

/** What {@code --defect} plants in the built-in target. */
enum SqlDefect {
    REPLICAS_IGNORED("1, 4", "it claims a quorum, and waits for no replica", Map.of("synchronous_standby_names", "")),
    LOG_NEVER_SYNCED("3", "no node calls fsync", Map.of("fsync", "off")),
    REPLICAS_STALL("6", "replicas apply each commit an hour later", Map.of("recovery_min_apply_delay", "1h")),
    NEVER_PROMOTED("10", "the operator promotes no replica", Map.of()),
    NEVER_REWOUND("5", "an old primary comes back with its files as they are", Map.of()),
    COMMITS_DROPPED("1, 2", "every fourth commit is acknowledged and rolled back", Map.of(), Defect.COMMIT_LOST),
    NO_ATOMICITY("7, 8", "each statement is committed at once", Map.of(), Defect.COMMITS_EACH_STATEMENT),
    STALE_READS("9", "every fourth read finds no row", Map.of(), Defect.READS_MISSED),
    WEAK_ISOLATION("8", "each transaction runs at read committed", Map.of(), Defect.LEVEL_IGNORED);

    private final String clauses;
    private final String text;
    private final Map<String, String> settings;
    private final List<Defect> ofConnections;

    SqlDefect(String clauses, String text, Map<String, String> settings, Defect... ofConnections) {
        this.clauses = clauses;
        this.text = text;
        this.settings = settings;
        this.ofConnections = List.of(ofConnections);
    }

    static List<SeededDefect> all(String system) {
        return SeededDefect.of(system, values(), it -> it.clauses, it -> it.text);
    }

    static SqlServer plant(Case c) {
        List<SqlDefect> planted =
                SeededDefect.named(SqlDefect.class, c.options().defects());
        Map<String, String> settings = new TreeMap<>();
        planted.forEach(defect -> settings.putAll(defect.settings));
        var connections = new FalseConnections(planted.stream()
                .flatMap(defect -> defect.ofConnections.stream())
                .toList());
        return new PostgresReplicas(c, settings) {
            @Override
            public Connection open(Place node) throws SQLException {
                return connections.apply(super.open(node));
            }

            @Override
            public void promote(List<Place> survivors) throws SQLException {
                if (!planted.contains(NEVER_PROMOTED)) super.promote(survivors);
            }

            @Override
            public void rejoin(Place node, Place primary) throws IOException {
                if (!planted.contains(NEVER_REWOUND)) super.rejoin(node, primary);
            }
        };
    }
}
