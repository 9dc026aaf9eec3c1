package runner;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Header;
import kit.KnownAnswer;
import kit.Ledger;
import kit.Options;
import kit.Repository;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.Symptom;
import kit.TextFile;
import kit.Unchecked;
import kit.Verdict;
import kit.text.ResultFile;
import kit.text.StableCause;

/**
 * Under {@code --accept}, writes what failed into the target's ledger: a new server shows a dozen red checks at once, and from then on only what
 * is new is red. What is bad was run three times, so that a check that failed in some of them only is known as a race. A row that is there gets the
 * answers that it lacks; its other lines, and comments, stay as they are. A row that is tied to a symptom or a fault is never widened.
 */
record AcceptedRows(Repository repository, Options options, PrintStream out) implements RunListener {
    private static final String GOT = "    got: ";
    private static final String ANY = "[] # too many to list: any answer is excused";
    private static final String RACE = "    sometimes: true";
    private static final Pattern ESCAPED_IN_YAML = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{fffe}\\x{ffff}]");

    /** The results of the attempts in which a check failed, the anomalies of its histories, and all symptoms. */
    private record Seen(
            CaseOutcome outcome, List<CheckResult> results, List<String> anomalies, List<Symptom> symptoms) {
        void add(CheckResult check) {
            results.add(check);
            anomalies.addAll(check.historyAnomalies());
            check.failures().forEach(failure -> symptoms.add(failure.symptom()));
        }

        /** The line that ties a row to the causes, if experiments have named that of each failure. */
        Optional<String> causeLine() {
            return line("calls", Symptom::calls)
                    .filter(_ -> !symptoms.isEmpty())
                    .findFirst();
        }

        String withAnomalies(String condition) {
            return Stream.concat(Stream.of(condition), line("anomaly", Symptom::anomaly))
                    .collect(Collectors.joining("\n"));
        }

        /** The lines that tie a row to the symptoms; none if the answers themselves can be listed. */
        List<String> symptomLines() {
            boolean varies =
                    results.stream().map(AcceptedRows::answersOf).distinct().count() > 1
                            || results.stream().anyMatch(AcceptedRows::hidesAnswers);
            // the text of an exit lacks its cause, and that of a library's error has drawn settings
            boolean areErrors = symptoms.stream()
                    .noneMatch(it -> it.anomaly().isEmpty() || it.cause().isEmpty());
            if (!varies && !areErrors) return List.of();
            return Stream.concat(
                            line("anomaly", Symptom::anomaly),
                            line("cause", it -> StableCause.withWildcards(it.cause())))
                    .toList();
        }

        private Stream<String> line(String key, Function<Symptom, String> part) {
            List<String> values = symptoms.stream().map(part).toList();
            if (values.stream().anyMatch(value -> value.replace("{text}", "").isBlank())) return Stream.empty();
            return Stream.of("    " + key + ": " + listed(values.stream()));
        }

        boolean hasOnlyAnomalies() {
            return anomalies.size()
                    == results.stream()
                            .mapToInt(check -> check.failures().size())
                            .sum();
        }

        boolean isNew() {
            return results.stream().anyMatch(check -> check.verdict() == Verdict.FAIL);
        }
    }

    @Override
    public void runEnded(RunResult result) {
        Map<Path, List<CaseOutcome>> attempts = new TreeMap<>(); // of every case, by its ledger
        for (CaseOutcome outcome : result.cases()) {
            Header header = outcome.file().header().orElse(null);
            if (header == null) continue;
            Path file = Ledger.file(repository, options, options.target(header));
            attempts.computeIfAbsent(file, k -> new ArrayList<>()).addAll(outcome.earlier());
            attempts.get(file).add(outcome);
        }
        attempts.forEach(this::write);
    }

    private static Map<String, Seen> failed(List<CaseOutcome> all, Ledger known) {
        Map<String, Seen> failed = new LinkedHashMap<>();
        for (CaseOutcome attempt : all)
            for (CheckResult check : attempt.result().checks())
                if (check.failed() > 0
                        && (check.verdict() == Verdict.FAIL
                                || (check.verdict() == Verdict.XFAIL && !needsOwnRow(known.rowsOf(check.id())))))
                    failed.computeIfAbsent(
                                    check.id(),
                                    k -> new Seen(attempt, new ArrayList<>(), new ArrayList<>(), new ArrayList<>()))
                            .add(check);
        return failed;
    }

    private static boolean needsOwnRow(List<Ledger.Row> rows) {
        return rows.size() > 1
                || rows.stream().anyMatch(row -> !row.scope().conditions().isEmpty());
    }

    /** Whether some attempt of its case did not fail it. */
    private static boolean isRace(String check, List<CaseOutcome> all) {
        return all.stream()
                .filter(o -> check.startsWith(o.file().id() + "/")
                        && !Set.of(Verdict.SKIP, Verdict.ERROR)
                                .contains(o.result().verdict()))
                .anyMatch(o -> o.result().checks().stream().noneMatch(c -> c.id().equals(check) && c.failed() > 0));
    }

    private void write(Path file, List<CaseOutcome> attempted) {
        Unchecked.run("cannot write the ledger " + file, () -> {
            String target = options.target(attempted.getFirst().file().header().orElseThrow());
            List<String> lines = new ArrayList<>(
                    Files.exists(file)
                            ? TextFile.typed(file).lines().toList()
                            : List.of(
                                    "# Known failures of " + target
                                            + ". A row is strict: when its check passes, the row is out of date.",
                                    "target: " + target,
                                    "rows:"));
            Ledger known = Files.exists(file) ? Ledger.read(file, target) : Ledger.none(target);
            Ledger all = Ledger.of(repository, options, target);
            if (known.rows().isEmpty()) lines.replaceAll(line -> line.equals("rows: []") ? "rows:" : line);
            int added = 0;
            int changed = 0;
            Set<String> causes = new HashSet<>();
            for (Seen s : failed(attempted, known).values()) {
                String id = s.results().getFirst().id();
                List<Ledger.Row> rows = known.rowsOf(id);
                boolean hasNewSymptom = s.isNew()
                        && !s.symptomLines().isEmpty()
                        && rows.stream().noneMatch(entry -> entry.got().isEmpty());
                Optional<String> cause = s.causeLine();
                if (cause.isPresent()) {
                    // one cause has many symptoms. But without its callers, other code may make the same calls
                    boolean namesCode = s.symptoms().stream().allMatch(Symptom::namesCode);
                    String check = namesCode ? Ledger.inAnyCheck(id) : id;
                    if (!s.isNew() || !causes.add(check + cause.get())) continue;
                    lines.addAll(row(check, s, namesCode ? cause.get() : s.withAnomalies(cause.get()), true));
                    added++;
                } else if (!rows.isEmpty() && !needsOwnRow(rows) && !hasNewSymptom) {
                    if (complete(lines, rows.getFirst(), s)) changed++;
                } else if (s.isNew()) {
                    lines.addAll(row(id, s, condition(s, rows.isEmpty(), all.rowsOf(id)), isRace(id, attempted)));
                    added++;
                }
            }
            for (Ledger.Row entry : known.rows())
                if (!entry.sometimes()
                        && known.rowsOf(entry.check()).size() == 1
                        && isRace(entry.check(), attempted)
                        && set(lines, entry, RACE)) changed++;
            if (added + changed == 0) return;
            byte[] text = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
            ResultFile.replace(Files.exists(file) ? file.toRealPath() : file, text);
            out.println(file.getFileName() + ": " + added + " rows are new, " + changed
                    + " gained answers or were marked as races; from now on only new"
                    + " failures are red. Check that each deviation is acceptable: "
                    + repository.shown(file));
        });
    }

    /** The user's first row for a check replaces the bundled ones, so it takes over their untied answers. */
    private static String condition(Seen s, boolean isFirstRow, List<Ledger.Row> inEffect) {
        List<KnownAnswer> inherited = inEffect.stream()
                .filter(entry -> isFirstRow && entry.scope().conditions().isEmpty())
                .flatMap(entry -> entry.got().stream())
                .toList();
        if (inherited.isEmpty() && s.hasOnlyAnomalies()) return "    anomaly: " + listed(s.anomalies().stream());
        if (inherited.isEmpty() && !s.symptomLines().isEmpty()) return String.join("\n", s.symptomLines());
        return GOT + (isFirstRow ? answers(s, inherited) : listed(eachAnswer(s)));
    }

    private static List<String> row(String id, Seen s, String condition, boolean race) {
        CheckResult check = s.results().getFirst();
        Failure first = check.failures().getFirst();
        String clauses = s.outcome().file().header().orElseThrow().clauses().stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        List<String> row = new ArrayList<>(List.of(
                "  - check: " + id,
                "    clause: " + quoted(clauses.isEmpty() ? "none" : clauses),
                "    seen: " + quoted("expected " + first.expected() + ", got " + first.got()),
                condition,
                "    since: " + quoted(LocalDate.now().toString()),
                "    reproduce: " + quoted(s.outcome().again())));
        if (race || first.picture() != null)
            row.add(RACE); // a history needs its clients to meet, which a later run may miss
        return row;
    }

    /** A row of old, which excuses any answer, or one that lacks an answer. */
    private static boolean complete(List<String> lines, Ledger.Row row, Seen s) {
        return (row.got().isEmpty() || s.isNew()) && set(lines, row, GOT + answers(s, row.got()));
    }

    /** Gives a row this line, in place of the one with the same key; {@link #ANY} stays. True if it changed. */
    private static boolean set(List<String> lines, Ledger.Row row, String line) {
        int at = lines.indexOf("  - check: " + row.check());
        if (at < 0) return false;
        String key = line.substring(0, line.indexOf(':') + 1);
        int end = at + 1;
        for (; end < lines.size() && lines.get(end).startsWith("    "); end++)
            if (lines.get(end).startsWith(key))
                return !lines.get(end).endsWith(ANY) && !lines.set(end, line).equals(line);
        lines.add(end, line);
        return true;
    }

    private static String answers(Seen s, List<KnownAnswer> known) {
        var attempts = s.results().stream().map(AcceptedRows::answersOf).toList();
        boolean drawn = attempts.size() > 2 && attempts.stream().distinct().count() == attempts.size();
        if (drawn || s.results().stream().anyMatch(AcceptedRows::hidesAnswers)) return ANY;
        return listed(Stream.concat(known.stream().map(KnownAnswer::text), eachAnswer(s)));
    }

    private static Set<String> answersOf(CheckResult check) {
        return check.failures().stream().map(AcceptedRows::answer).collect(Collectors.toSet());
    }

    private static Stream<String> eachAnswer(Seen s) {
        return s.results().stream().flatMap(check -> check.failures().stream()).map(AcceptedRows::answer);
    }

    private static String listed(Stream<String> values) {
        List<String> all = values.distinct().toList();
        return all.size() == 1
                ? quoted(all.getFirst())
                : "[" + all.stream().map(AcceptedRows::quoted).collect(Collectors.joining(", ")) + "]";
    }

    /** A result keeps only five failures of a check; where these differ, the others will, too. */
    private static boolean hidesAnswers(CheckResult check) {
        return check.failures().size() >= 5
                && check.failed() > check.failures().size()
                && check.failures().stream()
                                .map(f -> f.expected() + answer(f))
                                .distinct()
                                .count()
                        > 1;
    }

    /** In the released key got, a history is known by its first words: keys, clients and times are drawn. */
    private static String answer(Failure f) {
        String got = f.picture() == null ? f.got() : f.got().replaceFirst("(?s)( of (?!time)|:(?=\n)).*", "$1{text}");
        return KnownAnswer.of(got, f.expected()).text();
    }

    /** As in JSON, but YAML refuses or folds further characters. */
    private static String quoted(String text) {
        return ESCAPED_IN_YAML
                .matcher(TextNode.valueOf(text).toString())
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
