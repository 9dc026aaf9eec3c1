package runner.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Running;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.text.Secrets;

/**
 * The names that a shell begins with: {@code c}, {@code cluster}, {@code cluster2} and so on, and those of a script.
 *
 * @param script imports and declarations, one in each line
 */
public record Bindings(Case c, List<?> clusters, String script) {
    private static final String IMPORTS = """
        import static kit.Digests.*;
        import static kit.SameBytes.sameBytes;
        import static org.hamcrest.Matchers.*;
        import cluster.*;
        import fault.*;
        import history.*;
        import http.*;
        import kit.*;
        """;
    private static final Pattern DECLARED = Pattern.compile("(?m)^var (\\w+)");
    private static volatile Bindings open;

    /** Those of the open shell, for its start-up script. */
    public static Bindings open() {
        return open;
    }

    /** Makes them the {@link #open} ones, and returns the start-up script. */
    String install() {
        open = this;
        return String.join("\n", startUp()) + "\n";
    }

    /** One snippet in each line. */
    List<String> startUp() {
        List<String> lines = new ArrayList<>(imports());
        lines.add("var c = runner.shell.Bindings.open().c();");
        for (int i = 0; i < clusters.size(); i++)
            lines.add("var %s = (%s) runner.shell.Bindings.open().clusters().get(%d);"
                    .formatted(name(i), clusters.get(i).getClass().getName(), i));
        lines.addAll(declarations());
        return lines;
    }

    /** Without those that a wildcard or the base module covers, since each costs a compilation. */
    private List<String> imports() {
        List<String> all = Stream.of(Stream.of("import module java.base;"), IMPORTS.lines(), script.lines())
                .flatMap(lines -> lines)
                .filter(line -> line.startsWith("import "))
                .distinct()
                .toList();
        return all.stream().filter(line -> !isCovered(line, all)).toList();
    }

    private static boolean isCovered(String line, List<String> all) {
        String wildcard = line.replaceFirst("\\w+;.*", "*;");
        return line.matches("import java\\.(util|time|nio|io)\\..*")
                || (!wildcard.equals(line) && all.contains(wildcard));
    }

    /** The declarations that the shell runs after it has declared {@code c} and the clusters. */
    private List<String> declarations() {
        Stream<String> node = clusters.stream().limit(1).map(cluster -> {
            Class<?> type = Unchecked.get(() -> cluster.getClass().getMethod("node", int.class))
                    .getReturnType();
            return type.getName() + " node(int id) { return cluster.node(id); }";
        });
        return Stream.concat(node, script.lines().filter(line -> !line.startsWith("import ")))
                .toList();
    }

    private static String name(int index) {
        return index == 0 ? "cluster" : "cluster" + (index + 1);
    }

    /** Where the servers are, and what is bound. */
    String greeting(List<Running> servers) {
        List<String> lines = new ArrayList<>();
        servers.stream().distinct().forEach(server -> lines.addAll(server.whereabouts()));
        if (Namespaces.isInside())
            lines.add("From another terminal, begin a command with: " + Namespaces.commandToJoin());
        lines.add("log of the case: " + c.workspace().file("case.log"));
        List<String> names = new ArrayList<>(List.of("c"));
        for (int i = 0; i < clusters.size(); i++) names.add(name(i));
        if (!clusters.isEmpty()) names.add("node(id)");
        DECLARED.matcher(script).results().forEach(it -> names.add(it.group(1)));
        lines.add("Bound: " + String.join(", ", names) + ".");
        return Secrets.mask(lines.stream().collect(Collectors.joining("\n", "", "\n")));
    }
}
