package systems.kv;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import kit.TestCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyNamesTest {
    @TempDir
    Path temp;

    @Test
    void theFirstKeysBiteAndThoseOfALongLoadArePlain() {
        TestCase.run(temp, c -> {
            var keys = new KeyNames(c);
            List<String> all =
                    IntStream.range(0, 100).mapToObj(i -> keys.of("" + i)).toList();
            assertThat(new HashSet<>(all), hasSize(all.size()));
            assertThat(
                    all.subList(0, 64),
                    hasItems(
                            containsString("grüße"),
                            containsString("%2F"),
                            endsWith("a+b"),
                            endsWith("Photo"),
                            endsWith("photo")));
            assertThat(all.getLast(), is("k999-99"));
            assertThat(IntStream.range(0, 100).mapToObj(i -> keys.of("" + i)).toList(), is(all));
        });
    }
}
