package benchmark;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Repository;
import kit.UsageError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BugFileTest {
    @Test
    void theCommittedFileIsBroadAndFitsItsTime() {
        List<Bug> bugs = BugFile.read(Repository.find().root().resolve("tests/tools/real-bugs.yaml"));
        List<Release> releases = bugs.stream().flatMap(Bug::releases).distinct().toList();
        assertThat(bugs.stream().filter(Bug::confirmed).count(), greaterThanOrEqualTo(25L));
        assertThat(releases.stream().map(Release::product).distinct().count(), greaterThanOrEqualTo(8L));
        assertThat(
                releases.stream()
                        .filter(release -> release.product().inSubset())
                        .count(),
                lessThanOrEqualTo(15L));
    }

    @ParameterizedTest
    @CsvSource({
        "subset: true,faults: kill,line 2: faults is an unknown key",
        "target: store,program: store,line 2: store needs either a target or a driver",
        "program: absent-log,subset: true,line 3: log needs a program",
        "248,all,line 2: case is",
        "loss:,../loss:,line 5: ../loss is not a name",
        "summary: Loses writes.,needs: luck,line 5: loss lacks the key summary",
        "product: store,product: shop,line 6: product is not one of",
        "1.10,latest,line 8: affected is",
        "control: 2.0,control: 1.10,line 9: control is a release that has the bug",
        "no report found,hearsay,line 10: report is",
        "text: lost,text: (lost,line 11: text is invalid",
        "text: lost,text: null,line 11: text is empty",
        "crash:,loss:,line 12: loss appears twice",
        "<=2.0,older,line 16: also is invalid",
        "nodes: 3},nodes: 3,line 11"
    })
    void aMistakeIsReportedWithItsLine(String right, String wrong, String message, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("bugs.yaml"), BenchmarkTest.BUGS.replace(right, wrong));
        UsageError error = assertThrows(UsageError.class, () -> BugFile.read(file));
        assertThat(error.getMessage(), stringContainsInOrder(file.toString(), message));
    }
}
