package common.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests one member's replies to single requests, with its election timer stopped. */
class RaftRequestTest {
    private TestCluster cluster;
    private Raft<Integer> raft;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        cluster = new TestCluster(folder, 1000);
        raft = cluster.open("a");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** It then knows no leader. */
    private void restart() throws IOException {
        cluster.stop("a");
        raft = cluster.open("a");
    }

    private boolean appends(long term, Position previous, long commit, String... commands) throws IOException {
        List<Entry> entries = Stream.of(commands)
                .map(command -> new Entry(term, Entry.Kind.COMMAND, command.getBytes(UTF_8)))
                .toList();
        return raft.handle(new Request.Append(term, "z", previous, commit, entries))
                .accepted();
    }

    private boolean votes(long term, String candidate, Position last) throws IOException {
        return raft.handle(new Request.Vote(term, candidate, last, false)).accepted();
    }

    @Test
    void itVotesOnceInATermAlsoAcrossARestart() throws IOException {
        appends(1, Position.START, 0, "x");
        restart();
        var last = new Position(1, 1);
        assertThat(votes(5, "b", last), is(true));
        restart();
        assertThat(List.of(votes(5, "c", last), votes(5, "b", last), votes(6, "c", last)), contains(false, true, true));
    }

    @Test
    void itVotesForNoCandidateThatLacksAnEntry() throws IOException {
        appends(3, Position.START, 0, "x", "y");
        restart();
        assertThat("shorter", votes(4, "b", new Position(1, 3)), is(false));
        assertThat("longer, but of an older term", votes(5, "b", new Position(9, 2)), is(false));
        assertThat("equal", votes(6, "b", new Position(2, 3)), is(true));
    }

    @Test
    void itDoesNotVoteWhileItHearsALeader() throws IOException {
        appends(3, Position.START, 0, "x");
        assertThat(votes(4, "b", new Position(9, 3)), is(false));
    }

    @Test
    void theAnswerOfAnotherProgramIsNoVote() {
        byte[] answer = "HTTP/1.0 400 Bad Request\r\n\r\n".getBytes(UTF_8);
        assertThrows(UncheckedIOException.class, () -> Encodable.decode(answer, Reply::read));
    }

    @Test
    void aNewLeaderReplacesUncommittedEntriesForGood() throws IOException {
        appends(1, Position.START, 0, "x", "lost", "lost too");
        assertThat("a gap", appends(2, new Position(5, 2), 0, "z"), is(false));
        assertThat("another term", appends(2, new Position(2, 2), 0, "z"), is(false));
        assertThat(appends(2, new Position(1, 1), 0, "y"), is(true));
        restart();
        assertThat("the old leader", appends(1, new Position(1, 1), 3, "late"), is(false));
        appends(2, new Position(2, 2), 3);
        assertThat(cluster.applied("a"), contains("x", "y"));
    }

    @Test
    void aRepeatedRequestRemovesNothingAndCommitsOnlyWhatItProves() throws IOException {
        appends(1, Position.START, 0, "x", "y");
        appends(1, Position.START, 2, "x");
        assertThat(raft.status().lastIndex(), is(2L));
        assertThat(cluster.applied("a"), contains("x"));
    }
}
