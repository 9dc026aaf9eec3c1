package kit.cli;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The topics of a run's options: headings in the help and the manual, and the units in which commands accept them. */
public enum OptionGroup {
    SELECTION("Selection", "case-prefix tags system all-cases failed shard"),
    GATES("Gates", "include-all slow integration include-random include-s3 include-rfc0008"),
    EXECUTION("Execution", "jobs fail-fast retries repeat until-fail timeout time-scale record-durations"),
    STRICTNESS("Strictness", "min accept require-faults require-target"),
    OUTPUT("Output", "format"),
    DEBUGGING("Debugging", "watch pause-on-failure keep-running keep-artifacts defect tamper"),
    TARGET("Target", "target driver binary old-binary build-if-missing nodes max-nodes"),
    DEPLOYMENT("Deployment", "at on yes network fuse toxiproxy-bin"),
    SIMULATION("Simulation", "simulate pass-env pcap file-ops stop-at scheduler-seeds"),
    SEARCH(
            "Hunts, random runs",
            "minutes rounds faults choose keep-going no-probes seed runs schedule shrink-minutes moment"),
    CORPUS("Corpus", "corpus no-corpus"),
    LOAD("Load", "rate duration slo find-max resources size concurrency warmup max-error-rate json"),
    OBJECT_STORE(
            "Object store",
            "profile redis-url etcd-endpoints base-port min-write-replicas total-slots api-prefix internal-prefix"),
    S3("External S3", "s3-endpoint s3-bucket s3-region s3-access-key s3-secret-key"),
    LOG("Replicated log", "kafka-version chronik-binary chronik-node-id-base base-raft-port base-kafka-port tlc-jar"),
    KEY_VALUE("Key-value store", "ferrium-binary etcd-binary base-http-port base-grpc-port"),
    PIPELINE("Pipeline", "fetchbox-cmd minio-binary iggy iggy-binary"),
    DATABASE("Database", "setting all-guarantees"),
    /** Options that no group lists, such as those of a user's system. */
    OTHER("Other", "");

    private static final Set<OptionGroup> PRODUCTS = EnumSet.range(OBJECT_STORE, OTHER);

    private final String heading;
    private final String names;

    OptionGroup(String heading, String names) {
        this.heading = heading;
        this.names = names;
    }

    public String heading() {
        return heading;
    }

    public List<String> flags() {
        return Stream.of(StringUtils.split(names)).map(name -> "--" + name).toList();
    }

    /** Whether its options configure one product or one kind of server. */
    public boolean isForProduct() {
        return PRODUCTS.contains(this);
    }

    public static OptionGroup of(OptionSpec option) {
        return Stream.of(values())
                .filter(group -> Stream.of(option.names()).anyMatch(group.flags()::contains))
                .findFirst()
                .orElse(OTHER);
    }

    /** The visible options of a command, by group. */
    public static Map<OptionGroup, List<OptionSpec>> visibleIn(CommandSpec spec) {
        List<OptionSpec> left = new ArrayList<>(spec.options());
        left.removeIf(OptionSpec::hidden);
        Map<OptionGroup, List<OptionSpec>> groups = new LinkedHashMap<>();
        for (OptionGroup group : values()) {
            List<OptionSpec> options = group.flags().stream()
                    .map(spec::findOption)
                    .filter(left::contains)
                    .toList();
            left.removeAll(options);
            groups.put(group, options);
        }
        groups.put(OTHER, left);
        groups.values().removeIf(List::isEmpty);
        return groups;
    }
}
