package docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Header;
import kit.Repository;
import runner.Contract;

/** The tables of docs/contracts that say which checks judge which clause, made from the headers of the cases. */
public final class ClauseTables {
    static final String COMMAND = "./jbang run_tests.java --clauses";
    private static final String END = "<!-- end of clauses -->";
    /** A check that the kit makes at the end of every case of a system begins with the clause that it judges: {@code r9.acked-is-readable}. */
    private static final Pattern OF_EVERY_CASE = Pattern.compile("\"(([a-z])(\\d+)\\.[a-z-]+)\"");

    private final Repository repository;
    private final List<MatchResult> ofEveryCase;

    ClauseTables(Repository repository) {
        this.repository = repository;
        ofEveryCase = sources(repository.root().resolve("lib"))
                .flatMap(f -> OF_EVERY_CASE.matcher(read(f)).results())
                .toList();
    }

    /** Writes all tables anew and tells which files changed. */
    public static void write() {
        var tables = new ClauseTables(Repository.find());
        for (Contract contract : Contract.all(tables.repository)) {
            String text = read(contract.file());
            String now = tables.upToDate(contract);
            if (!text.equals(now)) tables.save(contract.file(), now);
            System.out.println(
                    (text.equals(now) ? "as it was: " : "written:   ") + tables.repository.shown(contract.file()));
        }
    }

    /** The whole document, its table as the headers have it now. */
    String upToDate(Contract contract) {
        String text = read(contract.file());
        var begin = Contract.MARKER.matcher(text);
        if (!begin.find() || text.indexOf(END, begin.end()) < 0)
            throw new IllegalStateException(contract.file().getFileName() + " has no line " + END);
        return text.substring(0, begin.end()) + "\n" + table(contract) + text.substring(text.indexOf(END, begin.end()));
    }

    private String table(Contract contract) {
        var rows = new StringBuilder("""
            A `*` stands for what varies within a case; `*/` begins a check that is made at the end of every case. A number alone is a case that
            judges the clause as a whole.

            | clause | checks |
            | --- | --- |
            """);
        judges(contract)
                .forEach((clause, checks) -> rows.append("| ")
                        .append(contract.clauses().get(clause).name())
                        .append(" | ")
                        .append(checks.stream().map(c -> "`" + c + "`").collect(Collectors.joining(", ")))
                        .append(" |\n"));
        return rows.toString();
    }

    /** For each clause the checks that judge it, as {@code 013/get.whole-object-is-200}; a case where it names none. */
    Map<Integer, List<String>> judges(Contract contract) {
        Map<Integer, List<String>> judges = new TreeMap<>();
        contract.clauses()
                .keySet()
                .forEach(n -> ofEveryCase(contract.clauses().get(n).name())
                        .forEach(id -> judges.computeIfAbsent(n, k -> new ArrayList<>())
                                .add("*/" + id)));
        for (Header h : repository.headers()) {
            if (!h.system().equals(contract.system())) continue;
            h.clauses().stream()
                    .filter(n -> !contract.clauses().containsKey(n))
                    .findFirst()
                    .ifPresent(n -> {
                        throw new IllegalStateException(h.name() + " names clause " + n + ", which "
                                + contract.file().getFileName() + " does not have");
                    });
            h.judged()
                    .forEach((clause, checks) -> judges.computeIfAbsent(clause, k -> new ArrayList<>())
                            .addAll(
                                    checks.isEmpty()
                                            ? List.of(h.id())
                                            : checks.stream()
                                                    .map(c -> h.id() + "/" + c)
                                                    .toList()));
        }
        return judges;
    }

    private List<String> ofEveryCase(String clause) {
        return ofEveryCase.stream()
                .filter(m -> clause.equalsIgnoreCase(m.group(2) + m.group(3)))
                .map(m -> m.group(1))
                .distinct()
                .toList();
    }

    /** All Java files below a folder, by name. */
    static Stream<Path> sources(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(f -> f.toString().endsWith(".java")).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void save(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
