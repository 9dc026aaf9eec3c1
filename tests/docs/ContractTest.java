package docs;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Header;
import kit.Repository;
import kit.TestedSystem;
import kit.TestedSystems;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import runner.ClauseScore;
import runner.Contract;

/** Contracts, cases and code speak of the same clauses: each is judged or says why not, and whoever names one finds it. */
@Tag("long")
class ContractTest {
    private final Repository repository = Repository.find();
    private final List<Contract> contracts = Contract.all(repository);
    private final ClauseTables tables = new ClauseTables(repository);

    @Test
    void noNumberIsLost() {
        Map<String, Integer> clauses = new TreeMap<>();
        for (Contract k : contracts) {
            clauses.put(k.system(), k.clauses().size());
            assertThat(
                    k.system(),
                    k.clauses().keySet(),
                    is(IntStream.rangeClosed(1, k.clauses().size()).boxed().collect(Collectors.toSet())));
        }
        assertThat(
                clauses,
                allOf(hasEntry("rimio", 62), hasEntry("kafka", 43), hasEntry("ferrium", 54), hasEntry("fetchbox", 47)));
    }

    @Test
    void eachClauseHasACheckOrAReasonWhyNot() {
        List<String> forgotten = new ArrayList<>();
        for (Contract k : contracts) {
            Set<Integer> judged = tables.judges(k).keySet();
            String text = ClauseTables.read(k.file());
            k.clauses().forEach((n, clause) -> {
                if (!judged.contains(n) && !text.contains("\n* Clause " + clause.name() + ": "))
                    forgotten.add(clause.name());
            });
        }
        assertThat(forgotten, is(empty()));
    }

    @Test
    void headersNameClausesThatExist() {
        for (Header h : repository.headers()) {
            if (h.clauses().isEmpty()) continue;
            Set<Integer> known = contracts.stream()
                    .filter(k -> k.system().equals(h.system()))
                    .flatMap(k -> k.clauses().keySet().stream())
                    .collect(Collectors.toSet());
            assertThat(h.name(), h.clauses(), everyItem(is(in(known))));
        }
    }

    @Test
    void theTablesAreUpToDate() {
        for (Contract k : contracts)
            assertThat(
                    k.file().getFileName() + " is out of date: " + ClauseTables.COMMAND,
                    ClauseTables.read(k.file()).equals(tables.upToDate(k)),
                    is(true));
    }

    /** What fails a server of somebody else's must be promised somewhere; what only proves that the case did its work is a witness. */
    @Test
    void eachCheckOnServersOfOnesOwnLeadsToAClause() {
        List<String> astray = new ArrayList<>();
        for (Header h : repository.headers()) {
            if (TestedSystems.of(h).flatMap(TestedSystem::driverKind).isEmpty()
                    || h.tags().contains(TestedSystem.OWN_TOOLS)) continue;
            List<String> promised =
                    h.judged().values().stream().flatMap(List::stream).toList();
            boolean ofOneClause = h.judged().size() == 1 && promised.isEmpty();
            CheckIds.judged(h.file()).stream()
                    .filter(id -> !ofOneClause && promised.stream().noneMatch(p -> ClauseScore.matches(p, id)))
                    .forEach(id -> astray.add(h.id() + "/" + id));
        }
        assertThat(astray, is(empty()));
    }

    @Test
    void theChecksThatHeadersNameExist() {
        var kit = new CheckIds(
                CheckIds.literals(ClauseTables.sources(repository.root().resolve("lib"))));
        List<String> missing = new ArrayList<>();
        for (Header h : repository.headers()) {
            Set<String> texts = CheckIds.literals(Stream.of(h.file()));
            h.judged().values().stream()
                    .flatMap(List::stream)
                    .filter(check -> !kit.made(check, texts))
                    .forEach(check -> missing.add(h.id() + "/" + check));
        }
        assertThat(missing, is(empty()));
        var none = new CheckIds(Set.of());
        Set<String> own = Set.of("get.whole-body", "one-down", ".put-201", "leader.");
        assertThat(
                Stream.of("get.whole-body", "one-down.put-201", "*.put-201", "leader.*")
                        .filter(check -> !none.made(check, own))
                        .toList(),
                is(empty()));
        assertThat(
                "a renamed check is missed",
                Stream.of("get.whole", "one-down.put-202", "*.put-202", "leaders.*")
                        .filter(check -> none.made(check, own))
                        .toList(),
                is(empty()));
    }
}
