package systems.products.kafka;

import cluster.Program;
import cluster.Script;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Options;

/** A release of servers/kafka.java. @param program the words before a node's own arguments */
public record KafkaServer(String version, List<String> program) {
    public KafkaServer(Case c, String version) {
        Script script = Script.of("servers/kafka.java", c.repository(), Map.of("kafka.version", version));
        this(version, script.command(Script.A_FEW_USES));
    }

    /** Before, the address of a controller was none that a node may tell. */
    boolean advertisesControllers() { return isSince(3, 9); }

    /** Before, a controller was asked for nothing but its quorum, and only the leader answered. */
    boolean hasControllersThatNameTheirLeader() { return isSince(3, 7); }

    private boolean isSince(int... least) {
        var numbers = Arrays.stream(version.split("\\.")).limit(least.length).mapToInt(Integer::parseInt);
        return Arrays.compare(numbers.toArray(), least) >= 0;
    }

    /** The line of another release, with what it was given. */
    List<String> like(List<String> another) {
        return line(another.get(1), another.get(another.size() - 2), another.getLast());
    }

    /** The line that starts a node; it formats the node's folder when it is new. @param hosts an option of the JVM */
    List<String> line(String hosts, String clusterId, String properties) {
        List<String> words = new Program(program).with(List.of(clusterId, properties));
        words.add(1, hosts);
        return words;
    }

/** The release that the command line names. */
public static String chosenVersion(Options options) { return options.targetVersion().orElseGet(options.log()::kafkaVersion); }
}
