package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Result;
import kit.TestCase;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a topic is there, and its nodes are in sync; where no node tells that, their records do. */
class TopicsTest {
    private static final Set<Integer> NODES = Set.of(1, 2, 3);

    @Test
    void whoHoldsLessIsBehindEvenIfItLeads() {
        for (int behind : NODES) {
            var records = Map.of(behind, 0);
            assertThat(
                    "node " + behind,
                    Topics.alike("t-0", NODES, id -> records.getOrDefault(id, 50))
                            .value(),
                    is(Optional.empty()));
        }
        assertThat(Topics.alike("t-0", NODES, id -> 50).value(), is(Optional.of(true)));
    }

    @Test
    void aLogThatGrowsMeanwhileIsInSync() {
        var records = new AtomicInteger();
        assertThat(Topics.alike("t-0", NODES, id -> records.incrementAndGet()).value(), is(Optional.of(true)));
    }

    /** One that leads a new topic, and hears of it after everybody else. */
    private static final class LateLeader implements LogAdmin {
        private final AtomicInteger asked = new AtomicInteger();
        private String name;

        @Override
        public void create(NewTopic topic) {
            name = topic.name();
        }

        @Override
        public Map<String, Partition> describe(Collection<String> topics) {
            return Map.of(name + "-0", new Partition(Optional.of(1), NODES, NODES));
        }

        @Override
        public Map<String, Long> ends(Collection<Topic> topics) {
            if (asked.incrementAndGet() < 3) throw new NotLeaderOrFollowerException("not yet");
            return Map.of(name + "-0", 0L);
        }

        @Override
        public void delete(String topic) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void addPartitions(String topic, int count) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    @Test
    void aTopicIsThereWhenItsLeaderKnowsIt(@TempDir Path folder) throws Exception {
        var admin = new LateLeader();
        var asked = new AtomicInteger();
        Result result = TestCase.run(folder, c -> {
            var config = new ClusterConfig("", NODES.size(), false, 1, Map.of(), new Bounds(1));
            var tiny = new TinyLog(c, config);
            var driver = (Driver) Proxy.newProxyInstance(
                    Driver.class.getClassLoader(),
                    new Class<?>[] {Driver.class},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "capabilities" -> Set.of(Capability.IN_SYNC_VISIBLE);
                        case "logAdmin" -> admin;
                        default -> method.invoke(tiny, arguments);
                    });
            var cluster = new LogCluster(c, driver, config);
            cluster.launch();
            cluster.createTopic();
            asked.set(admin.asked.get());
            c.check("topic.is-there", true, is(true));
        });
        assertThat(result.verdict() + " " + result.reason(), asked.get(), is(3));
    }
}
