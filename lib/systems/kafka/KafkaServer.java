package systems.kafka;

import cluster.Program;
import cluster.Script;
import java.util.List;
import java.util.Map;
import kit.Case;

/** The server's program, servers/kafka.java. @param program the words before a node's own arguments */
record KafkaServer(KafkaRelease release, List<String> program) {
    KafkaServer(Case c, String version) {
        Script script = Script.of("servers/kafka.java", c.repository(), Map.of("kafka.version", version));
        this(new KafkaRelease(version), script.command(Script.A_FEW_USES));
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
}
