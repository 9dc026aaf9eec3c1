package systems.products;

import cluster.Script;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Repository;
import kit.SeededDefect;

/** The server reference/SYSTEM.java. */
public final class ReferenceServer {
    private ReferenceServer() {}

    private static Script script(Repository repository, String system) {
        return Script.of("reference/" + system + ".java", repository, Map.of());
    }

    /** The words before a node's own arguments. */
    public static List<String> command(Case c, String system) {
        return script(c.repository(), system).command(Script.A_FEW_USES);
    }

    /** The defects that can be planted in it. @param verb begins its command line, if it has one */
    public static List<SeededDefect> defects(Repository repository, String system, String... verb) {
        Script script = script(repository, system);
        var line = Stream.of(script.command(), List.of(verb), List.of("--list-defects"))
                .flatMap(List::stream)
                .toList();
        return ChildProcess.output(line)
                .lines()
                .filter(l -> l.contains("\t")) // a JVM may warn in between
                .map(l -> SeededDefect.parse(system, l))
                .toList();
    }
}
