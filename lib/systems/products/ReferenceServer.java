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

    private static String path(String system) {
        return "reference/" + system + ".java";
    }

    /** The words before a node's own arguments. */
    public static List<String> command(Case c, String system) {
        return Script.pinned(path(system), c.repository(), c.options()).command(Script.A_FEW_USES);
    }

    /** The defects that can be planted in it. @param verb begins its command line, if it has one */
    public static List<SeededDefect> defects(Repository repository, String system, String... verb) {
        Script script = Script.of(path(system), repository, Map.of());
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
