package kit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** All ledger rows of a target, with their scopes. {@link Ledger} is the released view, with one row for a check. */
public record KnownFailures(String target, List<Entry> entries) {
    /** Ends what a failed check expected, if a row for some releases might have excused it. */
    static final String UNKNOWN_RELEASE =
            " (a row of the ledger is about some releases only, and the server's release is"
                    + " unknown: give the driver a release or version-command)";

    /** A row under the id of the check that it excuses, which differs from its own in a saved case. */
    public record Entry(String check, Ledger.Row row, RowScope scope) {
        /** Whether it excuses only some failures of its check. */
        boolean isNarrow() {
            return !row.got().isEmpty() || !scope.conditions().isEmpty();
        }

        /** The row's observation, first release and classification, for the console. */
        public String summary() {
            return row.seen() + " (since " + row.since() + scope.suffix() + ")";
        }

        private String description() {
            if (row.got().isEmpty()) return scope.conditions().toString();
            return RowConditions.quoted(row.got())
                    + (scope.conditions().isEmpty() ? "" : " with " + scope.conditions());
        }
    }

    public static KnownFailures read(Path file, String target) {
        return new KnownFailures(target, Ledger.entriesIn(file));
    }

    /** The user's rows for a check replace the bundled ones. Rows for any release stay, unless the target names one. */
    public static KnownFailures of(Repository repository, Options options, String target) {
        List<Entry> all = new ArrayList<>();
        for (Path file : Ledger.files(repository, options, target)) {
            KnownFailures later = read(file, target);
            all.removeIf(entry -> !later.named(entry.check).isEmpty());
            all.addAll(later.entries);
        }
        all.removeIf(entry -> !entry.row.unless().isEmpty()
                && options.environment(entry.row.unless()).isPresent());
        var rows = new KnownFailures(target, all);
        return options.targetVersion()
                .filter(Releases::hasVersion)
                .map(rows::forRelease)
                .orElse(rows);
    }

    KnownFailures forRelease(String version) {
        return new KnownFailures(
                target,
                entries.stream()
                        .filter(entry -> entry.scope.releases().include(version))
                        .toList());
    }

    /** The rows of one case also excuse the checks of another. */
    KnownFailures sharing(String from, String to) {
        List<Entry> all = new ArrayList<>(entries);
        for (Entry entry : entries) {
            if (!entry.check.startsWith(from + "/")) continue;
            String check = to + entry.check.substring(from.length());
            if (named(check).isEmpty()) all.add(new Entry(check, entry.row, entry.scope));
        }
        return new KnownFailures(target, all);
    }

    /** The released view. For a check with several rows, it prefers the first without {@code sometimes}. */
    Ledger ledger() {
        Map<String, Ledger.Row> rows = new LinkedHashMap<>();
        for (Entry entry : entries)
            rows.merge(entry.check, entry.row, (first, next) -> first.sometimes() && !next.sometimes() ? next : first);
        return new Ledger(target, rows);
    }

    /** The rows of a check, or else those for the same check in any case. */
    public List<Entry> rowsOf(String check) {
        List<Entry> own = named(check);
        return own.isEmpty() ? named(Ledger.inAnyCase(check)) : own;
    }

    /** The rows that concern the case of this number. */
    public List<Entry> about(String caseId) {
        return entries.stream()
                .filter(it -> it.check.startsWith(caseId + "/") || it.check.equals(Ledger.inAnyCase(it.check)))
                .toList();
    }

    private List<Entry> named(String check) {
        return entries.stream().filter(entry -> entry.check.equals(check)).toList();
    }

    public boolean excuses(String check, Symptom symptom, Result.Failure failure, Circumstances circumstances) {
        return rowsOf(check).stream()
                .anyMatch(entry -> (entry.row.excuses(failure) || QuotedReports.include(entry.row, failure))
                        && entry.scope.conditions().hold(symptom, circumstances));
    }

    /** Whether a row quotes several violations together, as {@code --accept} writes it, and fits none alone. */
    boolean quotesTogether(String check, String whole, List<String> parts) {
        return rowsOf(check).stream()
                .flatMap(entry -> entry.row.got().stream())
                .anyMatch(answer -> answer.is(whole) && parts.stream().noneMatch(answer::is));
    }

    Finding judge(String check, Symptom symptom, Result.Failure failure, Circumstances circumstances) {
        boolean known = excuses(check, symptom, failure, circumstances);
        return new Finding(check, symptom, known ? failure : contrastedWithRows(check, failure), known);
    }

    /** A failure that no row excuses, with what the rows of its check would have excused. */
    private Result.Failure contrastedWithRows(String check, Result.Failure failure) {
        String known = rowsOf(check).stream().map(Entry::description).collect(Collectors.joining("; or "));
        if (known.isEmpty()) return failure;
        return failure.expecting(failure.expected() + ", or what the ledger " + target + ".yaml knows: " + known);
    }
}
