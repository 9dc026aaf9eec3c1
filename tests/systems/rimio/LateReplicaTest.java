package systems.rimio;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.time.Duration;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.redis.RedisStore;

/** Cases 047 and 073 offer a head to one replica after another, and the archive loop can run in between. */
@Tag("long")
class LateReplicaTest {
    private static final Duration BOUND = Duration.ofSeconds(30);

    @Test
    void aReplicaThatGetsAHeadAfterItWasArchivedLearnsTheUrl(@TempDir Path folder) {
        Result result = TestCase.run(folder, c -> {
            var wanted = Rimio.archivingLate(c).nodes(2).totalSlots(1);
            try (var cluster =
                    wanted.archive("late-" + RedisStore.uniqueNumber()).start()) {
                var offer = HeadOffer.meta(0, "late", 1, c.bytes(100));
                for (RimioNode node : cluster.nodes()) { // the slot's primary comes first
                    offer.withPartTo(node);
                    c.requireWithin(
                            BOUND,
                            "replica.learns-the-url",
                            () -> archiveUrl(node, offer),
                            cluster.archive().leadingTo(offer.path(), 1));
                    cluster.pass(Duration.ofSeconds(1)); // the primary tells the others after itself
                }
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private static String archiveUrl(RimioNode node, HeadOffer offer) {
        return node.internal()
                .head(offer.slot(), offer.path())
                .json()
                .at("/meta/archive_url")
                .asText();
    }
}
