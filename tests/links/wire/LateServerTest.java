package links.wire;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import cluster.Port;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import toxiproxy.Client;
import toxiproxy.Echo;

/** A server that opens its port late has the connections that came before; one that does not run has none. */
class LateServerTest {
    private static Wire before(Port place, BooleanSupplier runs) {
        return new Wire("relay", "127.0.0.1:0", Wire.toLate(place.address(), runs));
    }

    @Test
    void aConnectionWaitsForAServerThatRuns() throws Exception {
        var asked = new CountDownLatch(2);
        try (Port place = Port.free();
                var relay = before(place, () -> {
                    asked.countDown();
                    return true;
                });
                var client = new Client(relay.address())) {
            assertThat("it was refused, and dialled again", asked.await(10, TimeUnit.SECONDS), is(true));
            place.release();
            var late = new Echo("127.0.0.1", place.number());
            try (late) {
                client.roundTripMs("a");
            }
        }
    }

    @Test
    void aServerThatDoesNotRunIsNotWaitedFor() throws IOException {
        try (Port place = Port.free();
                var relay = before(place, () -> false);
                var client = new Client(relay.address())) {
            assertThat("ended, not silent", client.readWithin(500), is(-1));
        }
    }
}
