package docs;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.commons.lang3.StringUtils;
import picocli.CommandLine.Model.OptionSpec;
import runner.RunOptions;

/** The options of the runner in groups, for docs/options.md. */
final class OptionTables {
    private static final String GROUPS = """
        Selection: case-prefix tags system failed shard
        Gates: slow integration include-s3 include-rfc0008
        Execution: jobs fail-fast retries repeat until-fail timeout time-scale record-durations
        Strictness: min accept require-faults require-target
        Output: list explain why format compare doctor
        Debugging: watch shell keep-running keep-artifacts defect tamper
        Target: target driver binary old-binary build-if-missing nodes max-nodes
        Deployment: at on yes network toxiproxy-bin
        Hunts, random runs: minutes faults choose keep-going no-probes seed runs schedule shrink-minutes moment
        Steering and corpus: blind corpus no-corpus merge
        Load: rate duration slo find-max resources size concurrency warmup max-error-rate json
        Object store: profile redis-url etcd-endpoints base-port min-write-replicas total-slots api-prefix internal-prefix
        External S3: s3-endpoint s3-bucket s3-region s3-access-key s3-secret-key
        Replicated log: kafka-version chronik-binary chronik-node-id-base base-raft-port base-kafka-port tlc-jar
        Key-value store: ferrium-binary etcd-binary base-http-port base-grpc-port
        Pipeline: fetchbox-cmd minio-binary iggy iggy-binary
        Database: setting all-guarantees
        """;

    private OptionTables() {}

    static String markdown() {
        var spec = new RunOptions().commandLine().getCommandSpec();
        List<OptionSpec> left = new ArrayList<>(spec.options());
        // --depth belongs to a system that only the tests have
        left.removeIf(option -> option.hidden() || option.longestName().equals("--depth"));
        var text = new StringBuilder();
        GROUPS.lines().forEach(group -> {
            text.append(
                    "\n## " + StringUtils.substringBefore(group, ":") + "\n\n| option | meaning |\n| --- | --- |\n");
            for (String name : StringUtils.split(StringUtils.substringAfter(group, ":"))) {
                OptionSpec option = Objects.requireNonNull(spec.findOption(name), name);
                left.remove(option);
                text.append(row(option));
            }
        });
        if (!left.isEmpty()) throw new IllegalStateException("add to a group in OptionTables: " + left);
        return text.toString();
    }

    private static String row(OptionSpec option) {
        return "| `" + String.join("`, `", option.names())
                + (option.arity().max() == 0 ? "" : " " + option.paramLabel()) + "` | "
                + String.join(" ", option.description()).replaceAll("[<|*]", "\\\\$0") + " |\n";
    }
}
