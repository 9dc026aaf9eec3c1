package links;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.Sockets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client's connection proves that a fault hit, whenever it was opened. A connection of the kit's probes does not. */
class TrafficWatchTest {
    @TempDir
    private Path folder;

    private void assertPasses(Case.Body body) {
        Result result = TestCase.run(folder, body);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aClientThatConnectsBeforeTheFaultIsVerifiedIsHit() {
        assertPasses(c -> {
            Links links = new Ring(c).links().requiringTraffic();
            Link link = links.named("side_3");
            TrafficWatch watch = links.watch(List.of(link));
            links.impair(List.of(link), new Impairment.Silence());
            try (var _ = Sockets.connect(link.listen(), 10_000)) {
                c.check("fault.is-verified", links.deviations(), empty());
            }
            c.check("fault.hits", watch.missed(), is(Optional.empty()));
        });
    }

    @Test
    void probesAreNoTraffic() {
        assertPasses(c -> {
            Links links = new Ring(c).links().requiringTraffic();
            List<Link> over = links.all();
            var faults = List.of(new Impairment.Delay(20, 0), new Impairment.Throttle(10), new Impairment.Silence());
            for (Impairment impairment : faults) {
                TrafficWatch watch = links.watch(over);
                links.impair(over, impairment);
                c.check("fault.is-verified", links.deviations(), empty());
                c.check("fault.misses", watch.missed().orElse("hit"), containsString("no node used these links"));
            }
        });
    }
}
