package kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Result.Failure;
import org.apache.commons.lang3.StringUtils;

/**
 * The strict list of one target's known deviations, {@code expected/TARGET.yaml}. A listed check must fail:
 * when it passes, the row is out of date and the case fails.
 */
public record Ledger(String target, List<Row> rows) {
    /**
     * @param check its id, or {@link #ANY_CASE} in place of the case's number for one that every case makes and that the target fails in some of its runs
     * @param seen what the target did, for people
     * @param got what a failure may say that it got; another answer is a new deviation. Empty in rows of old, which excuse any
     * @param since the version it was seen on
     * @param reproduce one line that shows it again
     * @param sometimes for a race that the target may win: only such a row does not mind a pass
     * @param about the share of its evaluations that such a race fails, from 0 to 1; 0 where it is not known, and any number is excused
     * @param unless a variable of a setting by which the target keeps its promise: where it is set, the row does not count; empty for none
     * @param scope the releases and findings that it is about
     */
    public record Row(String check, String clause, String seen, String since, String reproduce, boolean sometimes, List<KnownAnswer> got, String unless, double about,
                      RowScope scope) {
        private static final double CHANCE = 0.001;

        /** Whether so many failures can be chance, by its share. */
        boolean allows(int evaluations, int failed) {
            double fewer = 0;
            double exactly = Math.pow(1 - about, evaluations);
            for (int k = 0; k < failed; k++) {
                fewer += exactly;
                exactly *= (evaluations - k) * about / ((k + 1) * (1 - about));
            }
            return about == 0 || 1 - fewer > CHANCE;
        }

        /** Whether this is the deviation that is known. */
        boolean excuses(Failure failure) { return got.isEmpty() || got.stream().anyMatch(known -> (known.is(failure.got()) || known.is(failure.counterexample())) && !known.isAlso(failure.expected())); }

        /** Whether it excuses only some failures of its check. */
        boolean isNarrow() { return !got.isEmpty() || !scope.conditions().isEmpty(); }

        /** The observation, first release and classification, for the console. */
        public String summary() { return seen + " (since " + since + scope.suffix() + ")"; }

        private String description() {
            if (got.isEmpty()) return scope.conditions().toString();
            return RowConditions.quoted(got) + (scope.conditions().isEmpty() ? "" : " with " + scope.conditions());
        }

        private Row forCheck(String other) {
            return new Row(other, clause, seen, since, reproduce, sometimes, got, unless, about, scope);
        }
    }

    /** Begins the id of a row that is about a check of every case; it must be a race. */
    static final String ANY_CASE = "*/";
    /** Ends the id of a row that names a cause, and is about each check of its case. */
    static final String ANY_CHECK = "/*";
    /** Ends what a failed check expected, if a row for some releases might have excused it. */
    static final String UNKNOWN_RELEASE =
            " (a row of the ledger is about some releases only, and the server's release is"
                    + " unknown: give the driver a release or version-command)";
    private static final int PART_FOR_KNOWN = 4;

    public static Ledger none(String target) { return new Ledger(target, List.of()); }

    /** Reads {@code expected/TARGET.yaml}; a target without a file has no known deviation. */
    public static Ledger of(Repository repository, String target) { return of(repository, new Options(), target); }

    /** Rows of the later one win. */
    private static List<Path> files(Repository repository, Options options, String target) {
        return Stream.of(shared(repository, target), file(repository, options, target)).distinct().filter(Files::exists).toList();
    }

    private static Path shared(Repository repository, String target) { return repository.root().resolve("expected").resolve(target + ".yaml"); }

    /**
     * Where the user's rows of a target stand, or would: a server of one's own has its ledger beside its driver, and whoever uses the collection from a folder of
     * his own has one there, which adds to the collection's.
     */
    public static Path file(Repository repository, Options options, String target) {
        Path shared = shared(repository, target);
        return options.driver().filter(driver -> !Files.exists(shared)).map(driver -> DriverFiles.ledger(driver, target))
            .orElse(repository.isElsewhere() ? repository.folder().resolve("expected").resolve(target + ".yaml") : shared);
    }

    public static Ledger read(Path file, String target) { return new Ledger(target, LedgerRows.in(file)); }

    /** The user's rows for a check replace the bundled ones. Rows for any release stay, unless the target names one. */
    public static Ledger of(Repository repository, Options options, String target) {
        List<Row> all = new ArrayList<>();
        for (Path file : files(repository, options, target)) {
            Ledger later = read(file, target);
            all.removeIf(row -> !later.named(row.check).isEmpty());
            all.addAll(later.rows);
        }
        all.removeIf(row -> !row.unless().isEmpty()
                && options.environment(row.unless()).isPresent());
        var ledger = new Ledger(target, all);
        return options.targetVersion()
                .filter(Releases::hasVersion)
                .map(ledger::forRelease)
                .orElse(ledger);
    }

    Ledger forRelease(String version) {
        return new Ledger(
                target,
                rows.stream()
                        .filter(row -> row.scope.releases().include(version))
                        .toList());
    }

    /** The rows of one case also excuse the checks of another. */
    Ledger sharing(String from, String to) {
        List<Row> all = new ArrayList<>(rows);
        for (Row row : rows) {
            if (!row.check.startsWith(from + "/")) continue;
            String check = to + row.check.substring(from.length());
            if (named(check).isEmpty()) all.add(row.forCheck(check));
        }
        return new Ledger(target, all);
    }

    /** The rows of a check, or else those for the same check in any case. */
    public List<Row> rowsOf(String check) {
        List<Row> own = named(check);
        return own.isEmpty() ? named(inAnyCase(check)) : own;
    }

    /** The rows that may excuse a failure of this check: its own, and those that name a cause in its case. */
    public List<Row> rowsExcusing(String check) {
        return Stream.concat(rowsOf(check).stream(), named(inAnyCheck(check)).stream()).toList();
    }

    public static String inAnyCheck(String check) {
        return StringUtils.substringBefore(check, "/") + ANY_CHECK;
    }

    private List<Row> named(String check) {
        return rows.stream().filter(row -> row.check.equals(check)).toList();
    }

    public boolean excuses(String check, Symptom symptom, Result.Failure failure, Circumstances circumstances) {
        return rowsExcusing(check).stream()
                .anyMatch(row -> (row.excuses(failure) || QuotedReports.include(row, failure))
                        && row.scope.conditions().hold(symptom, circumstances));
    }

    /** Whether a row quotes several violations together, as {@code --accept} writes it, and fits none alone. */
    boolean quotesTogether(String check, String whole, List<String> parts) {
        return rowsOf(check).stream()
                .flatMap(row -> row.got().stream())
                .anyMatch(answer -> answer.is(whole) && parts.stream().noneMatch(answer::is));
    }

    Finding judge(String check, Symptom symptom, Result.Failure failure, Circumstances circumstances) {
        boolean known = excuses(check, symptom, failure, circumstances);
        return new Finding(check, symptom, known ? failure : contrastedWithRows(check, failure), known);
    }

    /** A failure that no row excuses, with what the rows of its check would have excused. */
    private Result.Failure contrastedWithRows(String check, Result.Failure failure) {
        String known = rowsOf(check).stream().map(Row::description).collect(Collectors.joining("; or "));
        if (known.isEmpty()) return failure;
        return failure.expecting(failure.expected() + ", or what the ledger " + target + ".yaml knows: " + known);
    }

    /** One row of a check, or else of the same check in any case. It prefers one without {@code sometimes}. */
    public Optional<Row> find(String checkId) {
        return rowsOf(checkId).stream().min(Comparator.comparing(Row::sometimes));
    }

    static String inAnyCase(String checkId) { return ANY_CASE + checkId.substring(checkId.indexOf('/') + 1); }

    /**
     * How long to wait until a check holds. A row that does not mind a pass excuses the failure of a quarter of the time as well as that of all of it:
     * two such checks of 052 held up a run on Rimio for 80 seconds.
     */
    public Duration patience(String checkId, Duration limit) { return find(checkId).filter(Row::sometimes).isPresent() ? limit.dividedBy(PART_FOR_KNOWN) : limit; }

    /** Rows that concern a case, by its number. */
    public List<Row> about(String caseNumber) { return rows.stream().filter(r -> r.check().startsWith(caseNumber + "/") || r.check().startsWith(ANY_CASE)).toList(); }

    /** Rows of one case, by its number, that none of the given checks evaluated; a check behind a race need not be. */
    public List<String> unreached(String caseNumber, Collection<String> evaluated) {
        return about(caseNumber).stream().filter(r -> !r.sometimes()).map(Row::check).distinct().filter(id -> !evaluated.contains(id)).toList();
    }
}
