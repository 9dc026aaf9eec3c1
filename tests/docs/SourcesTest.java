package docs;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.util.List;
import java.util.regex.Pattern;
import kit.Repository;
import org.junit.jupiter.api.Test;
import runner.Contract;

/** Each clause of a contract names a source that a reader can look up. */
class SourcesTest {
    private static final Pattern REFERENCE = Pattern.compile("\\[[^\\]]+](?![(\\[])");

    private static boolean isLost(String source, String page) {
        return source.isBlank() || REFERENCE.matcher(source).results().anyMatch(r -> !page.contains(r.group() + ": "));
    }

    @Test
    void eachClauseHasASourceAndEachReferenceAnAddress() {
        for (Contract contract : Contract.all(Repository.find())) {
            String page = ClauseTables.read(contract.file());
            List<String> lost = contract.clauses().values().stream()
                    .filter(clause -> isLost(clause.source(), page))
                    .map(Contract.Clause::name)
                    .toList();
            assertThat(contract.system(), lost, is(empty()));
        }
    }
}
