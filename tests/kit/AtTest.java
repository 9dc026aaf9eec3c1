package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code --at} takes for a node, and what it refuses before anything is sent there. */
class AtTest {
    private static List<At> nodes(boolean yes, String... addresses) {
        var options = new AtOptions();
        options.addresses = List.of(addresses);
        options.yes = yes;
        return options.nodes();
    }

    private static String refusal(String... addresses) {
        return assertThrows(UsageError.class, () -> nodes(false, addresses)).getMessage();
    }

    @Test
    void hostsAndPorts() {
        assertThat(
                nodes(false, "127.0.0.1:7001/8001", "[::1]:7002"),
                is(List.of(new At("", "127.0.0.1", List.of(7001, 8001), ""), new At("", "[::1]", List.of(7002), ""))));
        assertThat(refusal("127.0.0.1"), containsString("HOST:PORT"));
        assertThat(refusal("127.0.0.1:70000"), containsString("from 1 to 65535"));
    }

    @Test
    void databases() {
        String url = "jdbc:postgresql://127.0.0.1:5432/test?ssl=false";
        assertThat(
                nodes(false, url, "jdbc:mariadb://localhost/test"),
                is(List.of(
                        new At("", "127.0.0.1", List.of(5432), url),
                        new At("", "localhost", List.of(), "jdbc:mariadb://localhost/test"))));
        assertThat(refusal("jdbc:postgresql:test"), containsString("jdbc:postgresql://HOST:PORT/DATABASE"));
        assertThat(refusal("jdbc:postgresql://127.0.0.1:99999/test"), containsString("from 1 to 65535"));
        assertThat(refusal(url, url), containsString("named twice"));
    }

    @Test
    void aPasswordIsNeitherTakenNorRepeated() {
        for (String url : List.of(
                "jdbc:postgresql://127.0.0.1/test?user=a&password=hidden",
                "jdbc:mariadb://a:hidden@127.0.0.1/test",
                "jdbc:mariadb://a:x/hidden@127.0.0.1/test"))
            assertThat(refusal(url), allOf(containsString("DATABASE_PASSWORD"), not(containsString("hidden"))));
    }

    @Test
    void anotherMachineNeedsAWord() {
        assertThat(refusal("jdbc:postgresql://db.example/test"), containsString("--yes"));
        assertThat(nodes(true, "jdbc:postgresql://db.example/test"), hasSize(1));
    }
}
