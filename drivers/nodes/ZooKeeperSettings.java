import driver.FaultModel;
import driver.Place;
import java.util.Map;
import java.util.TreeMap;

/** The settings that a hunt draws for ZooKeeper. */
final class ZooKeeperSettings {
    private ZooKeeperSettings() {}

    /** ZooKeeper turns a line of its file that it does not know into the system property zookeeper.NAME. */
    static Map<String, String> drawn(Place node) {
        if (!node.isHunted()) return Map.of();
        var settings = new TreeMap<>(Map.of(
                "tickTime",
                "200",
                "initLimit",
                "25",
                "cnxTimeout",
                "500",
                "admin.rateLimiterIntervalInMS",
                "1",
                "fastleader.maxNotificationInterval",
                "1000"));
        Map.of(
                        "snapCount", "100000 20 200",
                        "preAllocSize", "1024 16",
                        "snapshotSizeFactor", "0.33 1000 -1",
                        "txnLogSizeLimitInKb", "-1 32",
                        "snapshot.compression.method", "none gz",
                        "flushDelay", "0 5",
                        "learner.asyncSending", "false true",
                        "forceSync", "yes yes yes no")
                .forEach((name, values) -> settings.put(name, node.choose(name, values.split(" "))));
        return settings;
    }

    /** ZooKeeper tells a snapshot's compression by its file name. */
    static String snapshotSuffix(Place node) {
        return "gz".equals(drawn(node).get("snapshot.compression.method")) ? ".gz" : "";
    }

    static FaultModel faultModel(Place node) {
        return "no".equals(drawn(node).get("forceSync")) ? FaultModel.STANDARD.withoutPowerLoss() : FaultModel.STANDARD;
    }
}
