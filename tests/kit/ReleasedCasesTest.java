package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The list of what released cases may fail is a ledger, and names cases that are still here. */
class ReleasedCasesTest {
    @Test
    void theCorrectedChecksAreALedger() {
        Repository repository = Repository.find();
        Ledger corrected = Ledger.read(repository.root().resolve(Path.of("tests", "released.yaml")), "reference");
        var cases = repository.caseFiles().stream()
                .map(file -> file.getFileName().toString().substring(0, 3))
                .toList();
        assertThat(corrected.rows().keySet(), is(not(empty())));
        for (String check : corrected.rows().keySet()) assertThat(check, cases, hasItem(check.substring(0, 3)));
    }
}
