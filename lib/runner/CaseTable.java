package runner;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Header;
import kit.cli.SystemNames;

/** What {@code list} shows: one line per case with number, name, system, tags, gate and description. */
final class CaseTable {
    private static final List<String> HEAD = List.of("NO", "NAME", "SYSTEM", "TAGS", "GATE", "DESCRIPTION");

    private CaseTable() {}

    static List<String> lines(List<CaseFile> files) {
        List<List<String>> rows = Stream.concat(Stream.of(HEAD), files.stream().map(CaseTable::row)).toList();
        String format = IntStream.range(0, HEAD.size())
            .mapToObj(i -> "%-" + rows.stream().mapToInt(row -> row.get(i).length()).max().orElseThrow() + "s  ")
            .reduce("", String::concat);
        return rows.stream().map(row -> format.formatted(row.toArray()).stripTrailing()).toList();
    }

    private static List<String> row(CaseFile f) {
        if (f.problem().isPresent()) return List.of(f.id(), f.name(), "", "", "", "ERROR " + f.problem().get());
        Header h = f.header().orElseThrow();
        return List.of(h.id(), f.name().replaceFirst("^\\d+_", ""), SystemNames.documented(h.system()), String.join(",", h.tags()), h.gate().orElse(""), h.description());
    }
}
