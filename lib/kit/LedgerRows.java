package kit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kit.Ledger.Row;
import kit.text.ConfigNode;

/** Reads the rows of a ledger's file (docs/reference/ledgers.md). */
final class LedgerRows {
    private static final List<String> KEYS = List.of("check", "clause", "seen", "since", "reproduce");
    private static final String SOMETIMES = "sometimes";
    private static final String GOT = "got";
    private static final String UNLESS = "unless";
    private static final String ABOUT = "about";
    private static final Set<String> ALL_KEYS = new LinkedHashSet<>(
            Stream.of(KEYS, List.of(SOMETIMES, GOT, UNLESS, ABOUT), RowScope.KEYS, RowConditions.KEYS)
                    .flatMap(List::stream)
                    .toList());
    private static final Set<String> GROUPS = new LinkedHashSet<>(List.of("target", "rows"));

    private LedgerRows() {}

    static List<Row> in(Path file) {
        List<Row> rows = new ArrayList<>();
        Unchecked.run(file.getFileName() + " is not a valid ledger", () -> {
            ConfigNode all = ConfigNode.readYaml(file);
            ConfigNode listed = all.isNone() ? all : all.members(GROUPS).get("rows");
            for (ConfigNode entry : listed == null || listed.isNone() ? List.<ConfigNode>of() : listed.list()) {
                Row row = row(file, entry);
                if (rows.stream().anyMatch(it -> it.check().equals(row.check()) && !(it.isNarrow() && row.isNarrow())))
                    throw new SetupError(file.getFileName() + ": two rows for " + row.check());
                rows.add(row);
            }
        });
        return rows;
    }

    private static Row row(Path file, ConfigNode entry) throws IOException {
        Set<String> keys = entry.keys();
        for (String key : KEYS)
            if (!keys.contains(key))
                throw new SetupError(file.getFileName() + ": a row has no " + key + ", but " + String.join(", ", keys)
                        + ", in line " + entry.line());
        Map<String, ConfigNode> given = entry.members(ALL_KEYS);
        for (String key : KEYS)
            if (given.get(key).text().isBlank())
                throw new SetupError(file.getFileName() + ": a row has no " + key + ", in line "
                        + given.get(key).line());
        Row row = new Row(
                given.get("check").text(),
                given.get("clause").text(),
                given.get("seen").text(),
                given.get("since").text(),
                given.get("reproduce").text(),
                given.containsKey(SOMETIMES) && given.get(SOMETIMES).flag(),
                given.containsKey(GOT) ? known(given.get(GOT)) : List.of(),
                given.containsKey(UNLESS) ? given.get(UNLESS).text() : "",
                given.containsKey(ABOUT) ? share(given.get(ABOUT)) : 0,
                RowScope.read(given));
        if (row.about() > 0 && !row.sometimes())
            throw new SetupError(
                    file.getFileName() + ": " + row.check() + " has a failure rate, so it must be 'sometimes'");
        if (row.check().startsWith(Ledger.ANY_CASE) && !row.sometimes())
            throw new SetupError(
                    file.getFileName() + ": " + row.check() + " applies to every case, so it must be 'sometimes'");
        boolean namesCause =
                given.containsKey("calls") && row.sometimes() && !row.check().startsWith(Ledger.ANY_CASE);
        if (row.check().endsWith(Ledger.ANY_CHECK) && !namesCause)
            throw new SetupError(file.getFileName() + ": " + row.check()
                    + " applies to every check, so it must have one case, name a cause by 'calls', and be 'sometimes'");
        return row;
    }

    private static double share(ConfigNode about) throws IOException {
        if (!about.text().matches("0?\\.\\d+"))
            throw about.wrong(" is '" + about.text() + "', expected a fraction such as 0.1");
        return Double.parseDouble(about.text());
    }

    /** One answer or a list of them. */
    static List<KnownAnswer> known(ConfigNode got) throws IOException {
        List<KnownAnswer> answers = new ArrayList<>();
        for (ConfigNode one : got.isList() ? got.list() : List.of(got)) {
            try {
                answers.add(new KnownAnswer(one.text()));
            } catch (IllegalArgumentException e) {
                throw one.wrong(": " + e.getMessage());
            }
        }
        return List.copyOf(answers);
    }
}
