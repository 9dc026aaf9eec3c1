package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.SeededDefect;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proof begins with the case that noticed a defect the last time. */
class NoticedByTest {
    private static final SeededDefect DEFECT = new SeededDefect("rimio", "loses-writes", "3", "a write is lost");
    private static final List<CaseFile> CASES = Stream.of("003_a", "001_b", "002_c")
            .map(name -> new CaseFile(Path.of(name + ".java"), Optional.empty(), Optional.empty()))
            .toList();

    @TempDir
    private Path temp;

    private static Trial.Outcome outcome(int index, Verdict verdict, String... red) {
        var trial = Trial.defect(CASES.get(index), DEFECT);
        return new Trial.Outcome(trial, verdict, List.of(), List.of(red), List.of(), null);
    }

    private List<String> order(SeededDefect defect) {
        return new NoticedBy(temp.resolve("noticed.txt"))
                .order(defect, CASES).stream().map(CaseFile::id).toList();
    }

    @Test
    void theNextProofTriesThatCaseFirst() {
        new NoticedBy(temp.resolve("noticed.txt")).add(DEFECT, outcome(2, Verdict.FAIL, "002/get.value"));
        assertThat(order(DEFECT), contains("002", "003", "001"));
        assertThat(order(new SeededDefect("ferrium", "loses-writes", "3", "")), contains("003", "001", "002"));
    }

    @Test
    void aCaseThatPassedOrStayedUndecidedChangesNothing() throws IOException {
        Path file = Files.writeString(temp.resolve("noticed.txt"), "rimio loses-writes 001\r\n\r\n");
        var noticed = new NoticedBy(file);
        noticed.add(DEFECT, outcome(2, Verdict.PASS));
        noticed.add(DEFECT, outcome(2, Verdict.INCONCLUSIVE));
        assertThat(order(DEFECT).getFirst(), is("001"));
    }
}
