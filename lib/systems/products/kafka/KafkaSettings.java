package systems.products.kafka;

import deploy.Deployment;
import driver.FaultModel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The properties that a hunt draws for Kafka. */
final class KafkaSettings {
    private KafkaSettings() {}

    static Map<String, String> drawn(Deployment deployment) {
        Map<String, List<String>> offered = Map.of(
                "log.flush.interval.messages", List.of("1", String.valueOf(Long.MAX_VALUE)),
                "log.roll.ms", List.of("600000", "2000"),
                "log.index.interval.bytes", List.of("4096", "64"),
                "compression.type", List.of("producer", "gzip"),
                "replica.fetch.max.bytes", List.of("1048576", "4096"),
                "replica.high.watermark.checkpoint.interval.ms", List.of("5000", "200"),
                "leader.imbalance.check.interval.seconds", List.of("300", "2"),
                "metadata.log.max.record.bytes.between.snapshots", List.of("20971520", "2048"),
                "controlled.shutdown.enable", List.of("true", "false"));
        Map<String, String> properties = new TreeMap<>(Map.of("log.index.size.max.bytes", "65536"));
        offered.forEach(
                (name, values) -> properties.put(name, deployment.choices().chooseFrom(name, values)));
        // by default Kafka relies on replicas in place of fsync
        if (!properties.get("log.flush.interval.messages").equals("1"))
            deployment.tolerates(FaultModel.STANDARD.withoutPowerLoss());
        return properties;
    }
}
