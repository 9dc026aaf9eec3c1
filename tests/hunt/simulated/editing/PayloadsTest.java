package hunt.simulated.editing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.not;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import kit.text.Secrets;
import org.junit.jupiter.api.Test;

class PayloadsTest {
    private static List<String> previews(String... packets) {
        Secrets.keep("hünter-of-payloads");
        return Payloads.previews(Stream.of(packets)
                .map(it -> it.getBytes(StandardCharsets.UTF_8))
                .toList());
    }

    @Test
    void bytesAreEscapedAndSecretsMasked() {
        assertThat(previews("Term\7", "AUTH hünter-of-payloads\n"), contains("Term\\07", "AUTH ***\\0a"));
    }

    @Test
    void noPartOfASecretShowsAtACutOrBetweenPackets() {
        assertThat(previews("x".repeat(225) + "hünter-of-payloads"), everyItem(not(containsString("nter"))));
        assertThat(previews("AUTH hünter-", "of-payloads"), everyItem(not(containsString("nter"))));
    }
}
