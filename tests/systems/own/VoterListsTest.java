package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import systems.log.NodeView;

class VoterListsTest {
    private static final Set<Integer> ALL = Set.of(1, 2, 3);

    private final List<String> notes = new ArrayList<>();

    private VoterLists answeredBy(Set<Integer> nodes, Exception ofOthers) {
        VoterLists.Question question = node -> {
            if (nodes.contains(node)) return ALL;
            throw ofOthers;
        };
        return new VoterLists(question, notes::add);
    }

    private static NodeView followerOfFirst(int id) {
        return new NodeView(id, true, OptionalInt.of(1), OptionalInt.empty(), Instant.EPOCH);
    }

    @Test
    void theLeaderAnswersForFollowersThatRefuse() {
        VoterLists lists = answeredBy(Set.of(1), new IOException("not the leader"));
        assertThat(lists.of(followerOfFirst(2)), is(ALL));
        assertThat(lists.of(followerOfFirst(3)), is(ALL));
        assertThat(notes, contains(containsString("not the leader")));
    }

    @Test
    void aHungFollowerIsNotExcused() {
        assertThat(answeredBy(Set.of(1), new TimeoutException()).of(followerOfFirst(2)), is(empty()));
    }

    @Test
    void aRefusalIsNotExcusedOnceAnotherFollowerHasAnswered() {
        VoterLists lists = answeredBy(Set.of(1, 2), new IOException("broken"));
        assertThat(lists.of(followerOfFirst(2)), is(ALL));
        assertThat(lists.of(followerOfFirst(3)), is(empty()));
    }
}
