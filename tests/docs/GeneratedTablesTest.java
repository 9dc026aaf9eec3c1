package docs;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The generated tables match the options and ledgers of this checkout. */
class GeneratedTablesTest {
    @Test
    void theyAreUpToDate() {
        var stale = GeneratedTables.pages().entrySet().stream()
                .filter(page -> !ClauseTables.read(page.getKey()).equals(page.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        assertThat("run " + ClauseTables.COMMAND, stale, is(empty()));
    }

    @Test
    void theFaultTableDeniesWhatAKindOfServerLacks() {
        List<List<String>> rows = GeneratedTables.faults()
                .lines()
                .map(line -> List.of(line.split(" ?\\| ?", -1)))
                .toList();
        List<String> upgrade = rows.stream()
                .filter(row -> row.contains("`upgrade NODE`"))
                .findFirst()
                .orElseThrow();
        assertThat(upgrade.get(rows.getFirst().indexOf("sql")), is("no"));
    }
}
