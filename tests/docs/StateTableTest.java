package docs;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Header;
import kit.Repository;
import org.junit.jupiter.api.Test;

/** The table of operations and states in the contract of the object store has no empty cell, and each check that it names exists. */
class StateTableTest {
    private static final Pattern CHECK = Pattern.compile("`(\\d{3})/([^`]+)`");
    private final Repository repository = Repository.find();
    private final String contract = ClauseTables.read(repository.root().resolve("docs/contracts/object-store.md"));

    /** Its rows, each with its cells; the first one has the names of the operations. */
    private static List<List<String>> table(String text) {
        String section = text.split("### Each operation in each state\n", 2)[1].split("\n#", 2)[0];
        return section.lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| ---"))
                .map(line -> Arrays.stream(line.substring(1).split("\\|", -1))
                        .map(String::strip)
                        .toList())
                .map(cells -> cells.subList(0, cells.size() - 1))
                .toList();
    }

    private List<String> missing(String text) {
        var kit = new CheckIds(
                CheckIds.literals(ClauseTables.sources(repository.root().resolve("lib"))));
        List<Header> headers = repository.headers();
        List<String> missing = new ArrayList<>();
        for (List<String> row : table(text))
            for (String cell : row)
                CHECK.matcher(cell)
                        .results()
                        .filter(id -> headers.stream()
                                .noneMatch(h -> h.id().equals(id.group(1))
                                        && kit.made(id.group(2), CheckIds.literals(Stream.of(h.file())))))
                        .forEach(id -> missing.add(id.group()));
        return missing;
    }

    @Test
    void everyCellHasAChecksNameOrAReason() {
        List<List<String>> rows = table(contract);
        assertThat(rows, hasSize(9));
        for (List<String> row : rows) {
            assertThat(row, hasSize(8));
            assertThat(row.getFirst(), row, everyItem(not(emptyString())));
        }
    }

    @Test
    void theChecksExist() {
        assertThat(missing(contract), is(empty()));
        assertThat(
                "a renamed check is missed",
                missing(contract.replace("055/deleted.get-is-right", "055/deleted.get-is-410")),
                is(List.of("`055/deleted.get-is-410`")));
    }
}
