package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import deploy.remote.RemoteSite;
import driver.KeyValueServer;
import driver.Place;
import driver.Told;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import systems.kv.Answer;
import systems.kv.Bounds;
import systems.kv.KvCluster;
import systems.kv.KvConfig;

@Tag("long")
class NewMemberTest {
    @TempDir
    private Path temp;

    private static final class Growing extends TinyDriver {
        private final boolean addsRunning;
        private final List<Boolean> wasRunning = new CopyOnWriteArrayList<>();
        private BooleanSupplier newNodeRuns;

        Growing(boolean addsRunning) {
            super("none");
            this.addsRunning = addsRunning;
        }

        /** The store cannot learn of a peer later. */
        @Override
        public List<String> command(Place node, List<Integer> members) {
            return super.command(node, List.of(1, 2, 3));
        }

        @Override
        public boolean addsRunningMembers() {
            return addsRunning;
        }

        @Override
        public Set<Integer> members(Place node) {
            return wasRunning.isEmpty() ? Set.of(1, 2) : Set.of(1, 2, 3);
        }

        @Override
        public Told tell(Place node) throws IOException {
            if (node.id() == 3 && wasRunning.isEmpty()) throw new IOException("not a member yet");
            return super.tell(node);
        }

        @Override
        public void addMember(Place via, Place added) {
            wasRunning.add(newNodeRuns.getAsBoolean());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDriverDecidesWhetherItRunsWhenItIsAdded(boolean addsRunning) {
        var driver = new Growing(addsRunning);
        var own = new OwnServer<KeyValueServer>(driver, "Tiny", "growing", "");
        var config =
                new KvConfig("", List.of(1, 2), List.of(3), false, false, Optional.empty(), Map.of(), new Bounds(1));
        Result result = TestCase.run(temp, List.of(), c -> {
            try (var cluster =
                    new KvCluster(c, new OwnKeyValue(c, RemoteSite.deployment(c), config, own, true, 2), config)) {
                driver.newNodeRuns = cluster.node(3)::runs;
                cluster.launch();
                cluster.members().bringIn(3);
                cluster.waitForWrite(cluster.bounds().failover());
                String key = cluster.key("k");
                c.check("set.is-acked", cluster.clientFrom(1).set(key, "v").acked(), is(true));
                c.check("member.reads", cluster.clientFrom(3).get(key).said(), is(Answer.value("v")));
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(driver.wasRunning, contains(addsRunning));
    }
}
