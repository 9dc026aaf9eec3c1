package kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.text.YamlEvents;

/**
 * Where nodes run, as {@code --on} names it.
 *
 * @param way {@code ssh}, {@code compose} or {@code kubernetes}
 * @param where the words behind the colon
 * @param yes whether cases may reach beyond this machine
 */
public record On(String way, List<String> where, boolean yes) {
    private static final String HOST = "\\w[\\w.@:-]*";
    private static final Pattern FORM = Pattern.compile("ssh:" + HOST + "(," + HOST + ")*|compose:[^,]+(,[\\w.-]+)*"
            + "|kubernetes:([a-z0-9-]+/)?(statefulsets?|sts)/[a-z0-9][a-z0-9.-]*");

    static On parse(String word, boolean yes) {
        if (!FORM.matcher(word).matches())
            throw new UsageError("--on " + word + ": not of the form ssh:HOST,HOST,HOST, compose:FILE[,SERVICE…]"
                    + " or kubernetes:[NAMESPACE/]statefulset/NAME");
        var on = new On(word.split(":")[0], List.of(word.split(":", 2)[1].split(",")), yes);
        if (Set.copyOf(on.where).size() < on.where.size()) throw new UsageError(on + ": a node is named twice");
        if (!on.way.equals("compose")) on.requireYes();
        else if (!Files.isRegularFile(Path.of(on.where.getFirst()))) throw new UsageError(on + ": no such file");
        else on.composeFiles().forEach(YamlEvents::requireWithinLimits);
        return on;
    }

    /** The named file and its override, which Compose itself merges only if no file is named. */
    public List<Path> composeFiles() {
        Path named = Path.of(where.getFirst()).toAbsolutePath();
        String name = named.getFileName().toString();
        if (!name.matches("(docker-)?compose\\.ya?ml")) return List.of(named);
        Stream<Path> override = Stream.of("yaml", "yml")
                .map(suffix -> named.resolveSibling(name.replaceFirst("ya?ml$", "override." + suffix)))
                .filter(Files::isRegularFile)
                .limit(1);
        return Stream.concat(Stream.of(named), override).toList();
    }

    /** Whether an engine starts the nodes, in place of the driver's command line. */
    public boolean inContainers() {
        return !way.equals("ssh");
    }

    public void requireYes() {
        if (!yes)
            throw new UsageError(this + " may be on other machines, where cases write, kill"
                    + " nodes and filter packets: add --yes to allow that");
    }

    @Override
    public String toString() {
        return "--on " + way + ":" + String.join(",", where);
    }
}
