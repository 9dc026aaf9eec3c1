package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.log.GroupMember.Batch;
import systems.log.GroupWorkload.Checker;
import systems.log.GroupWorkload.CommitOffsets;
import systems.log.GroupWorkload.Poll;
import systems.log.GroupWorkload.Receipt;

class GroupWorkloadTest {
    private final ScriptedHistory history = new ScriptedHistory();

    @TempDir
    Path folder;

    GroupWorkloadTest() {
        start(0, 1);
        history.ok(commit(5), new Receipt(1, ""));
        history.ok(commit(10), new Receipt(1, ""));
    }

    private static CommitOffsets commit(long offset) {
        return new CommitOffsets(List.of(new Batch(0, offset - 1, offset, offset - 1, 1)));
    }

    private void start(long offset, int generation) {
        history.ok(new Poll(), List.of(new Batch(0, offset, offset + 10, GroupMember.NEWLY_ASSIGNED, generation)));
    }

    private List<String> failures(long finalOffset) {
        return history.failures(folder, (c, events) -> new Checker(events).check(c, Map.of(0, finalOffset, 1, 0L)));
    }

    @Test
    void theLastCommitIsKept() {
        assertThat(failures(10), empty());
        for (long wrong : List.of(0L, 5L, 11L)) assertThat(failures(wrong), contains("offsets.are-kept"));
    }

    @Test
    void aNewMemberResumesAtTheLastCommit() {
        start(10, 2);
        assertThat(failures(10), empty());
        start(5, 3);
        assertThat(failures(10), contains("offsets.are-resumed"));
    }

    @Test
    void aLaterCommitDoesNotExcuseAStart() {
        start(15, 2);
        history.ok(commit(15), new Receipt(3, ""));
        assertThat(failures(15), contains("offsets.are-resumed"));
    }

    @Test
    void anUnknownCommitMayArriveLateOrNever() {
        history.unknown(commit(12));
        history.ok(commit(14), new Receipt(1, ""));
        assertThat(failures(14), empty());
        start(12, 2);
        assertThat(failures(12), empty());
    }

    @Test
    void anExpelledMemberMayMissNewerCommits() {
        history.ok(commit(20), new Receipt(3, ""));
        start(10, 2);
        assertThat(failures(20), empty());
    }

    @Test
    void aMemberSkipsNoRecord() {
        history.ok(new Poll(), List.of(new Batch(0, 10, 12, 10, 1)));
        assertThat(failures(10), empty());
        history.ok(new Poll(), List.of(new Batch(0, 13, 15, 12, 1)));
        assertThat(failures(10), contains("group.skips-nothing"));
    }
}
