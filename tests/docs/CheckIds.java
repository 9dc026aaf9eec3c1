package docs;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells whether a case, or the kit, can make a check of some id. */
final class CheckIds {
    private static final Pattern JUDGES = Pattern.compile(
            "\\bc\\.(?:check|require|checkWithin|requireWithin|checkThroughout)\\((?:[^\",]+, )?([^\",]*\\+"
                    + " )?\"([^\"]+)\"( \\+ )?");
    private final Set<String> kit;

    /** @param kit texts that all cases share */
    CheckIds(Set<String> kit) {
        this.kit = kit;
    }

    /** Whether such an id can be put together from texts of the case, or of the case and the kit. */
    boolean made(String check, Set<String> texts) {
        Set<String> all = new HashSet<>(texts);
        all.addAll(kit);
        if (all.contains(check)
                || IntStream.range(1, check.length())
                        .anyMatch(i -> all.contains(check.substring(0, i)) && all.contains(check.substring(i))))
            return true;
        if (check.endsWith(".*")
                && texts.contains(check.substring(0, check.length() - 2))
                && texts.stream().anyMatch(t -> t.startsWith("."))) return true; // kind + ".answers-200"
        String[] pieces = check.split("\\*", -1);
        var whole = Pattern.compile(Stream.of(pieces).map(Pattern::quote).collect(Collectors.joining(".*")));
        return all.stream().anyMatch(t -> whole.matcher(t).matches())
                || pieces.length > 1
                        && Stream.of(pieces)
                                .allMatch(p -> all.stream().anyMatch(t -> t.startsWith(p) || t.endsWith(p)));
    }

    /** The ids by which a case judges, with {@code x} for what varies: {@code x.all-acked}. */
    static Set<String> judged(Path file) {
        return JUDGES.matcher(ClauseTables.read(file))
                .results()
                .map(m -> (m.group(1) == null ? "" : "x") + m.group(2) + (m.group(3) == null ? "" : "x"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static Set<String> literals(Stream<Path> files) {
        return files.flatMap(f -> Pattern.compile("\"((?:[^\"\\\\\n]|\\\\.)*)\"")
                        .matcher(ClauseTables.read(f))
                        .results())
                .map(m -> m.group(1))
                .collect(Collectors.toSet());
    }
}
