package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.SQLTimeoutException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import systems.quorum.NodeView;

class VoterListsTest {
    private static final Set<Integer> ALL = Set.of(1, 2, 3);

    private final List<String> notes = new ArrayList<>();
    private int leader = 1;

    private VoterLists answeredBy(Set<Integer> nodes, Exception ofOthers) {
        VoterLists.Question question = node -> {
            if (nodes.contains(node)) return ALL;
            throw ofOthers;
        };
        return new VoterLists(question, id -> view(id, leader), notes::add);
    }

    private static NodeView followerOfFirst(int id) {
        return view(id, 1);
    }

    private static NodeView view(int id, int leader) {
        return new NodeView(id, true, OptionalInt.of(leader), OptionalInt.empty(), Instant.EPOCH);
    }

    @Test
    void theLeaderAnswersForFollowersThatRefuse() {
        VoterLists lists = answeredBy(Set.of(1), new IOException("not the leader"));
        assertThat(lists.of(followerOfFirst(2)), is(ALL));
        assertThat(lists.of(followerOfFirst(3)), is(ALL));
        assertThat(notes, contains(containsString("not the leader")));
    }

    @Test
    void theAnswerOfANewLeaderDoesNotBindTheFollowers() {
        VoterLists lists = answeredBy(Set.of(2), new IOException("not the leader"));
        leader = 2;
        assertThat(lists.of(followerOfFirst(2)), is(ALL));
        assertThat(lists.of(view(3, 2)), is(ALL));
    }

    @Test
    void aHungFollowerIsNotExcused() {
        for (Exception timeout :
                List.of(new TimeoutException(), new InterruptedIOException("timeout"), new SQLTimeoutException()))
            assertThat("" + timeout, answeredBy(Set.of(1), timeout).of(followerOfFirst(2)), is(empty()));
    }

    @Test
    void aRefusalIsNotExcusedOnceAnotherFollowerHasAnswered() {
        VoterLists lists = answeredBy(Set.of(1, 2), new IOException("broken"));
        assertThat(lists.of(followerOfFirst(2)), is(ALL));
        assertThat(lists.of(followerOfFirst(3)), is(empty()));
    }
}
