package runner;

import com.google.common.base.Suppliers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kit.Header;
import kit.Leftovers;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;

/**
 * What one kind of server owes its users: a file of docs/contracts. It says itself whose cases judge it, in the marker line before its table of checks.
 *
 * @param clauses by their numbers in the headers of cases
 */
public record Contract(Path file, String system, Map<Integer, Clause> clauses) {
    /** @param name as it is written everywhere: 12, R12; @param promise without links; @param bitten who relies on it, empty where the contract does not say; @param area the heading above it */
    public record Clause(String name, String promise, String strength, String source, String bitten, String area) {
        private boolean names(String check) {
            return promise.contains("`" + check + "`");
        }

        private static Clause of(MatchResult row, String above) {
            String[] last = row.group(5).split(" \\| ", 2);
            String area = above.lastIndexOf("\n### ") < 0
                    ? ""
                    : above.substring(above.lastIndexOf("\n### ") + 5)
                            .lines()
                            .findFirst()
                            .orElse("");
            return new Clause(
                    row.group(1) + row.group(2),
                    withoutLinks(row.group(3)),
                    row.group(4),
                    last[0],
                    last.length > 1 ? last[1] : "",
                    area);
        }
    }

    /** Begins the part of the file that is made from the headers of the cases. */
    public static final Pattern MARKER = Pattern.compile("(?m)^<!-- clauses of (\\w+): .*-->$");

    private static final Pattern CLAUSE =
            Pattern.compile("(?m)^\\| ([A-Z]?)(\\d+) \\| (.+) \\| (must|should|draft|optional) \\| (.+) \\|$");
    private static final Pattern LINK = Pattern.compile("\\[([^\\]]+)]\\([^)]+\\)");

    /** The clauses for the checks that belong to no kind of server. No case is scored by them. */
    private static final Supplier<Map<Integer, Clause>> OF_ANY_SERVER = Suppliers.memoize(() -> {
        Path file = Repository.find().root().resolve("docs/contracts/any-server.md");
        return clausesIn(file, TextFile.orEmpty(file));
    });

    static String withoutLinks(String markdown) {
        return LINK.matcher(markdown).replaceAll("$1");
    }

    /** Those that have cases; none where the checkout has no such folder. */
    public static List<Contract> all(Repository repository) {
        Path folder = repository.root().resolve("docs/contracts");
        return Leftovers.entries(folder).stream()
                .filter(f -> f.toString().endsWith(".md"))
                .sorted()
                .flatMap(f -> read(f).stream())
                .toList();
    }

    /**
     * The clauses that a check judges, each as "K4: promise". The header of the case names them, they name the check,
     * or its id begins with one, as {@code 201/k4.history-is-linearizable}; else a clause of any
     * server names it, or the case judges them as a whole.
     */
    public static List<String> promises(List<Contract> all, CaseFile file, String checkId) {
        return clausesOf(all, file, checkId).stream()
                .map(clause -> clause.name + ": " + clause.promise)
                .toList();
    }

    /** The clauses of {@link #promises}. */
    public static List<Clause> clausesOf(List<Contract> all, CaseFile file, String checkId) {
        Header header = file.header().filter(h -> Files.exists(h.file())).orElse(null);
        if (header == null) return List.of();
        String check = checkId.substring(checkId.indexOf('/') + 1);
        Map<Integer, List<String>> judged = header.judged();
        List<Clause> named = new ArrayList<>();
        List<Clause> whole = new ArrayList<>();
        all.stream()
                .filter(k -> k.system.equals(header.system()))
                .forEach(k -> k.clauses.forEach((number, clause) -> {
                    List<String> patterns = judged.getOrDefault(number, List.of());

                    if (check.startsWith(clause.name.toLowerCase(Locale.ROOT) + ".")
                            || clause.names(check)
                            || patterns.stream().anyMatch(p -> ClauseScore.matches(p, check))) named.add(clause);
                    else if (patterns.isEmpty() && judged.containsKey(number)) whole.add(clause);
                }));
        if (named.isEmpty())
            OF_ANY_SERVER.get().values().stream().filter(it -> it.names(check)).forEach(named::add);
        return named.isEmpty() ? whole : named;
    }

    private static Optional<Contract> read(Path file) {
        String text = Unchecked.get(() -> TextFile.of(file));
        return MARKER.matcher(text)
                .results()
                .findFirst()
                .map(m -> new Contract(file, m.group(1), clausesIn(file, text)));
    }

    private static Map<Integer, Clause> clausesIn(Path file, String text) {
        return CLAUSE.matcher(text)
                .results()
                .collect(Collectors.toMap(
                        m -> Integer.valueOf(m.group(2)),
                        m -> Clause.of(m, text.substring(0, m.start())),
                        (a, b) -> {
                            throw new IllegalStateException(file.getFileName() + " has clause " + a.name() + " twice");
                        },
                        TreeMap::new));
    }
}
