package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import links.Carrier;
import links.Impairment;
import links.Link;
import links.Links;
import links.Question;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.quorum.LinkFaults;

/** Network faults of a cluster with a leader, whose nodes hold no connections. */
@Tag("long")
class LinkFaultsTest {
    @TempDir
    private Path folder;

    /** Counts a packet for each of these kinds of impairment. */
    private static final class Datagrams implements Carrier {
        private final Set<Class<? extends Impairment>> met;
        private long packets;

        Datagrams(Set<Class<? extends Impairment>> met) {
            this.met = met;
        }

        @Override
        public void impair(Collection<Link> over, String id, Impairment impairment) {
            if (met.contains(impairment.getClass())) packets++;
        }

        @Override
        public void release(Collection<Link> over, String id, Impairment impairment) {}

        @Override
        public List<String> deviations() {
            return List.of();
        }

        @Override
        public int connections(Link link) {
            return 0;
        }

        @Override
        public OptionalLong affectedPackets(Collection<Link> over) {
            return OptionalLong.of(packets);
        }

        @Override
        public String whole() {
            return "are whole";
        }
    }

    private Result partition(Set<Class<? extends Impairment>> metByPackets) {
        return partition(new Datagrams(metByPackets), () -> {});
    }

    private Result partition(Datagrams carrier, Runnable request) {
        return TestCase.run(folder, c -> {
            Links links = Links.carriedBy(c, _ -> carrier, List.of(link("1", "2"), link("2", "1")));
            var network = new LinkFaults(c, () -> links, () -> "l1_2" + LinkFaults.NO_CONNECTION, null, Duration.ZERO);
            network.causeTrafficBy(request);
            network.isolate(1);
            network.release();
            c.check("case.ends", 1, is(1));
        });
    }

    private static Link link(String from, String to) {
        return Link.of(from, to, "peer", "unused:1", "unused:2", Question.KAFKA);
    }

    @Test
    void packetsProveAPartition() {
        Result result = partition(Set.of(Impairment.Delay.class, Impairment.Refusal.class));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aRequestProvesTheLinksOfNodesWithoutHeartbeats() {
        var carrier = new Datagrams(Set.of(Impairment.Refusal.class));
        Result result = partition(carrier, () -> carrier.packets++);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aPartitionThatMeetsNoPacketProvesNothing() {
        Result result = partition(Set.of(Impairment.Delay.class));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("affected none of the nodes' packets"));
    }

    @Test
    void linksWithoutAnyPacketAreRefused() {
        Result result = partition(Set.of());
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("no connection and no packet"));
    }
}
