package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.log.CommittedReader.Delivery;
import systems.log.CopyWorkload.Checker;
import systems.log.CopyWorkload.CommitCopy;
import systems.log.GroupMember.Batch;

class CopyWorkloadTest {
    private final ScriptedHistory history = new ScriptedHistory();

    @TempDir
    Path folder;

    private List<String> failures(long finalOffset, int... inputs) {
        List<Delivery> copies = IntStream.range(0, inputs.length)
                .mapToObj(offset -> new Delivery("out-0", offset, "0@" + inputs[offset]))
                .toList();
        return history.failures(folder, new Checker(copies, Map.of(0, finalOffset))::check);
    }

    @Test
    void theOutputHasExactlyTheInputsBelowTheOffset() {
        assertThat(failures(2, 0, 1), empty());
        assertThat(failures(2, 1), contains("workers.copied-once"));
        assertThat(failures(2, 0, 1, 1), contains("workers.copied-once"));
        assertThat(failures(2, 0, 1, 2), contains("workers.copied-once"));
    }

    @Test
    void onlyAnUnacknowledgedTransactionMayVanish() {
        var commit = new CommitCopy(List.of(new Batch(0, 1, 2, 1, 1)));
        history.unknown(commit);
        assertThat(failures(1, 0), empty());
        history.ok(commit);
        assertThat(failures(1, 0), contains("workers.offset-is-kept"));
    }
}
