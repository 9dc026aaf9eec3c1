package hunt.simulated.site;

import compile.Directives;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.DriverFiles;
import kit.Leftovers;
import kit.Options;
import kit.Repository;
import kit.TextFile;
import kit.UsageError;

/** Selects the variables that a simulated case gets. Each one changes the run, so all others stay outside. */
final class InnerEnvironment {
    /** The search paths of programs, and the variables of the kit's options. */
    private static final Set<String> USUAL = Set.of(
            "PATH",
            "JAVA_HOME",
            "LD_LIBRARY_PATH",
            "PYTHONPATH",
            "VIRTUAL_ENV",
            "NODE_PATH",
            "CASEBOOK_COMMAND",
            "CHRONIK_BIN",
            "FERRIUM_BINARY",
            "FETCHBOX_CMD",
            "IGGY_BINARY",
            "INTEGRATION_TESTS",
            "TLA2TOOLS_JAR",
            "TOXIPROXY_BIN");
    /** The profile's gates and prefixes. Its other variables name outside servers. */
    private static final String PROFILE_SUFFIXES = "(ENABLE_\\w+|\\w+_PREFIX)";
    /** These describe the outer machine, or differ between a shell and a worker. */
    private static final Pattern OUTER =
            Pattern.compile("TMPDIR|USER|LOGNAME|TZ|LANG|LC_ALL|(OLD)?PWD|SHLVL|_|CASEBOOK_TAG"
                    + "|JAVA_TOOL_OPTIONS|\\w*_JAVA_OPTIONS|(?i:\\w+_proxy)");
    /** A name as a string, as a variable of a shell, or as the secret of a YAML driver. */
    private static final Pattern MENTION = Pattern.compile("(?<=\")\\w+(?=\")|(?<=\\$|\\$\\{|\\{secret:)\\w+");

    private InnerEnvironment() {}

    /** The text of the case, of its driver, and of the bundled drivers, which a case may choose by itself. */
    static String sourcesOf(SimulatedCase c) throws IOException {
        List<Path> files = new ArrayList<>(Directives.of(c.header().file()).sources());
        c.options()
                .driver()
                .ifPresent(driver -> files.addAll(
                        DriverFiles.isYaml(driver)
                                ? List.of(driver)
                                : Directives.of(driver).sources()));
        for (String folder : List.of("drivers", "drivers/nodes"))
            Leftovers.entries(c.repository().root().resolve(folder)).stream()
                    .filter(Repository::isSource)
                    .forEach(files::add);
        var text = new StringBuilder();
        for (Path file : files) text.append(TextFile.typed(file)).append('\n');
        return text.toString();
    }

    static Map<String, String> select(Map<String, String> outer, String sources, Options options) {
        Set<String> names = new TreeSet<>(USUAL);
        MENTION.matcher(sources).results().forEach(mention -> names.add(mention.group()));
        names.removeIf(OUTER.asMatchPredicate());
        for (String name : options.simulation().variables()) {
            if (!outer.containsKey(name)) throw new UsageError("--pass-env " + name + ": that variable is not set");
            names.add(name);
        }
        Map<String, String> inner = new TreeMap<>(outer);
        inner.keySet()
                .removeIf(
                        name -> !names.contains(name) && !name.matches(options.environmentPrefix() + PROFILE_SUFFIXES));
        inner.computeIfPresent("PATH", (_, path) -> withoutRepeats(path));
        return inner;
    }

    /** Each nested start by the wrapper adds the JDK again. */
    private static String withoutRepeats(String path) {
        return Stream.of(path.split(":", -1)).distinct().collect(Collectors.joining(":"));
    }
}
