package systems.products.postgres;

import deploy.Deployment;
import driver.FaultModel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The parameters that a hunt draws for PostgreSQL. */
final class PostgresSettings {
    private static final Map<String, List<String>> OFFERED = Map.ofEntries(
            Map.entry("shared_buffers", List.of("16MB", "1MB")),
            Map.entry("wal_buffers", List.of("1MB", "32kB")),
            Map.entry("max_wal_size", List.of("64MB", "2MB")),
            Map.entry("wal_compression", List.of("off", "on")),
            Map.entry("wal_sync_method", List.of("fsync", "open_datasync")),
            Map.entry("commit_delay", List.of("0", "1000")),
            Map.entry("autovacuum_naptime", List.of("60", "1")),
            Map.entry("max_pred_locks_per_page", List.of("2", "100")),
            Map.entry("enable_indexscan", List.of("on", "off")),
            Map.entry("enable_seqscan", List.of("on", "off")));

    private PostgresSettings() {}

    static Map<String, String> drawn(Deployment deployment) {
        Map<String, String> settings = new TreeMap<>(
                Map.of("deadlock_timeout", "20ms", "min_wal_size", "2MB", "max_prepared_transactions", "50"));
        OFFERED.forEach(
                (name, values) -> settings.put(name, deployment.choices().chooseFrom(name, values)));
        // a short hunt has few servers, and only a logical log offers all workloads
        settings.put("wal_level", deployment.choices().rotate("wal_level", List.of("logical", "logical", "replica")));
        settings.put(
                "synchronous_commit",
                deployment.choices().rotate("synchronous_commit", List.of("on", "on", "on", "off")));
        // an asynchronous commit keeps its isolation, but any crash may lose it; a slow stop ends in a kill
        if (settings.get("synchronous_commit").equals("off"))
            deployment.tolerates(FaultModel.STANDARD.withoutPowerLoss().without("kill", "stop"));
        return settings;
    }
}
