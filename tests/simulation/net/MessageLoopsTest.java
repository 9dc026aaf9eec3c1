package simulation.net;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MessageLoopsTest {
    private static final Duration SLOW_ROUND_TRIP = MessageLoops.DELAY.multipliedBy(2);

    private final TwoHosts hosts = new TwoHosts(1, true);
    private final TwoHosts.Pair pair = hosts.connect();
    private final MessageLoops loops = new MessageLoops(hosts.network, hosts.clock);

    private Duration deliver(TcpSocket from, TcpSocket to) {
        int before = to.available();
        from.send(new byte[1]);
        return hosts.until(() -> to.available() > before);
    }

    private Duration roundTrip() {
        return deliver(pair.client(), pair.server()).plus(deliver(pair.server(), pair.client()));
    }

    private Duration lastOfRoundTrips(int count) {
        for (int i = 1; i < count; i++) roundTrip();
        return roundTrip();
    }

    @Test
    void aLinkIsSlowFromItsLimitUntilTheReset() {
        loops.watch("a");
        loops.watch("b");
        assertThat(lastOfRoundTrips(MessageLoops.MAX_ROUND_TRIPS), lessThan(MessageLoops.DELAY));
        assertThat(roundTrip(), greaterThanOrEqualTo(SLOW_ROUND_TRIP));
        assertThat(loops.hasSlowed(), is(true));

        loops.reset();
        assertThat(loops.hasSlowed(), is(false));
        assertThat(lastOfRoundTrips(MessageLoops.MAX_ROUND_TRIPS), lessThan(MessageLoops.DELAY));
        assertThat(roundTrip(), greaterThanOrEqualTo(SLOW_ROUND_TRIP));
    }

    @Test
    void aSlowLinkRecoversAndIsSlowedAgainOnlyByAnotherLoop() {
        loops.watch("a");
        loops.watch("b");
        lastOfRoundTrips(MessageLoops.MAX_ROUND_TRIPS);
        hosts.pass(MessageLoops.SLOW_TIME.dividedBy(2));
        assertThat(lastOfRoundTrips(2), greaterThanOrEqualTo(SLOW_ROUND_TRIP));

        hosts.pass(MessageLoops.SLOW_TIME.dividedBy(2));
        assertThat(lastOfRoundTrips(2), lessThan(MessageLoops.DELAY));
        assertThat(loops.hasSlowed(), is(true));
        assertThat(lastOfRoundTrips(MessageLoops.MAX_ROUND_TRIPS), greaterThanOrEqualTo(SLOW_ROUND_TRIP));
    }

    @Test
    void aTransferInOneDirectionStaysFast() {
        loops.watch("a");
        loops.watch("b");
        for (int i = 0; i < 3 * MessageLoops.MAX_ROUND_TRIPS; i++) deliver(pair.client(), pair.server());
        assertThat(roundTrip(), lessThan(MessageLoops.DELAY));
    }

    @Test
    void theLinkOfAClientStaysFast() {
        loops.watch("b");
        assertThat(lastOfRoundTrips(2 * MessageLoops.MAX_ROUND_TRIPS), lessThan(MessageLoops.DELAY));
    }
}
