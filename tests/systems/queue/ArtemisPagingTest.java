package systems.queue;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.Ledger;
import kit.Leftovers;
import kit.Repository;
import kit.TestCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import search.Choices;

@Tag("long")
class ArtemisPagingTest {
    @TempDir
    Path folder;

    private long excusedLossesAfter(String line) throws IOException {
        Path log = Files.writeString(folder.resolve("n1.log"), "INFO using " + folder + "/n1\n" + line + "\n");
        List<String> losses = List.of("lost message of backlog: m1", "lost message of backlog: m2");
        Ledger.Row row = Ledger.of(Repository.find(), "Artemis")
                .find("717/history.none-lost")
                .orElseThrow();
        return FileWarnings.appendTo(losses, List.of(log), folder).stream()
                .filter(got -> row.got().stream().anyMatch(known -> known.is(got)))
                .count();
    }

    @Test
    void theLedgerExcusesEachLossOnlyAfterTheWarningOfItsCause() throws IOException {
        String paging = folder + "/n1/data/paging/1";
        assertThat(excusedLossesAfter("[main] WARN AMQ222285: File address.txt at " + paging + " is empty."), is(2L));
        assertThat(excusedLossesAfter("[main] WARN cannot read " + paging), is(0L));
        assertThat(excusedLossesAfter(""), is(0L));
    }

    @Test
    void neitherOtherWarningsNorALongLogHideTheCause() throws IOException {
        String cause = "WARN AMQ222285: File address.txt at " + folder + "/n1/data/paging/1 is empty.\n";
        var others = new StringBuilder();
        for (int file = 0; file < 50; file++)
            others.append("WARN %s/n1/journal/%s.amq is truncated\n".formatted(folder, file));
        assertThat(excusedLossesAfter(others + cause), is(2L));
        assertThat(excusedLossesAfter(cause + "INFO client connected\n".repeat(100_000)), is(2L));
    }

    @Test
    void theSameWarningOnManyNodesDoesNotHideTheCause() throws IOException {
        var log = new StringBuilder();
        for (int node = 1; node <= 3; node++)
            for (String problem : List.of("is truncated", "has a wrong checksum", "was renamed", "is locked"))
                log.append("WARN %s/n%s/journal/1.amq %s\n".formatted(folder, node, problem));
        log.append("WARN AMQ222285: File address.txt at " + folder + "/n3/data/paging/1 is empty.");
        assertThat(excusedLossesAfter(log.toString()), is(2L));
    }

    @Test
    void theFirstClusterOfAHuntPagesASmallBacklog() {
        List<String> files = new ArrayList<>();
        var result = TestCase.runOn("queue", folder, List.of("--nodes", "1", "--timeout", "600"), c -> {
            c.context().bind(Choices.class, Choices.drawn(Map.of(), 1, 0));
            try (Queues queues = Queues.start(c)) {
                queues.client().send(queues.declare(Queues.BACKLOG), 60);
                Leftovers.tree(c.workspace().dataFolder()).forEach(file -> files.add("" + file.getFileName()));
            }
        });
        assertThat(result.reason(), files, hasItems("000000001.page", "000000002.page"));
    }
}
