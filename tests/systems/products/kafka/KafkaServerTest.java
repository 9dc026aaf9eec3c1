package systems.products.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaServerTest {
    private static KafkaServer release(String version) {
        return new KafkaServer(version, List.of());
    }

    @Test
    void numbersAreNotComparedAsWords() {
        assertThat(release("3.10.0").hasControllersThatNameTheirLeader(), is(true));
        assertThat(release("3.6.2").hasControllersThatNameTheirLeader(), is(false));
    }

    @Test
    void aCandidateCountsAsItsRelease() {
        assertThat(release("4.0.0-rc1").advertisesControllers(), is(true));
    }
}
