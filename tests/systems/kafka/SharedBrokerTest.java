package systems.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.cleanup.SharedProcesses;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One case after the other on one broker: none meets what another one left. */
@Tag("long")
class SharedBrokerTest {
    private interface Use {
        void of(SharedBroker lent) throws Exception;
    }

    @TempDir
    Path temp;

    private final List<Long> pids = new ArrayList<>();

    private Result lean(Use use) {
        return TestCase.run(temp.resolve("case-" + pids.size()), c -> {
            SharedBroker lent = SharedBroker.lentTo(c);
            pids.add(lent.node().node().pid());
            c.checkWithin(Duration.ofSeconds(10), "broker.answers", lent.broker()::answers, is(true));
            use.of(lent);
            lent.giveBack(c, "mine");
        });
    }

    private static void topic(SharedBroker lent, String name) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", lent.broker().address()))) {
            admin.createTopics(List.of(new NewTopic(name, Optional.of(1), Optional.empty())))
                    .all()
                    .get();
        }
    }

    @Test
    void whoBreaksItKeepsIt() {
        Result first = lean(lent -> topic(lent, "mine.a"));
        assertThat(first.reason(), first.verdict(), is(Verdict.PASS));
        assertThat(lean(lent -> lent.node().keep().kill()).verdict(), is(Verdict.PASS));
        assertThat(lean(lent -> {}).verdict(), is(Verdict.PASS));
        assertThat("the second case has that of the first", pids.get(1), is(pids.get(0)));
        assertThat("the third one has another", pids.get(2), is(not(pids.get(1))));
    }

    @Test
    void aTopicThatStaysIsALeftover() {
        Result result = lean(lent -> topic(lent, "stranger"));
        assertThat(
                result.checksWith(Verdict.FAIL).stream()
                        .map(Result.CheckResult::id)
                        .toList(),
                hasItem(endsWith("leftover.no-topic")));
        assertThat("nobody else meets it", lean(lent -> {}).verdict(), is(Verdict.PASS));
        assertThat(pids.get(1), is(not(pids.get(0))));
    }

    @AfterAll
    static void end() {
        SharedProcesses.endAll();
    }
}
