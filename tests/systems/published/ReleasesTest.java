package systems.published;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasesTest {
    private static final Optional<String> LOST = Optional.of("a write is lost");

    @TempDir
    Path temp;

    private final List<String> ran = new ArrayList<>();
    private final Set<String> names = new HashSet<>();

    private Verdict verdict(Function<String, Optional<String>> seen) {
        Result result = TestCase.run(
                temp,
                c -> new Releases("1.0", "1.1").judge(c, 3, run -> {
                    assertThat("each has a name of its own", names.add(run.name()), is(true));
                    ran.add(run.release());
                    return seen.apply(run.release());
                }));
        return result.verdict();
    }

    @Test
    void aBugThatIsMendedPassesAfterAsManyTries() {
        assertThat(
                verdict(release -> release.equals("1.0") && ran.size() == 3 ? LOST : Optional.empty()),
                is(Verdict.PASS));
        assertThat(ran, is(List.of("1.0", "1.0", "1.0", "1.1", "1.1", "1.1")));
    }

    @Test
    void aBugThatShowsEachTimeIsTriedOnceOnEachRelease() {
        TestCase.run(
                temp,
                c -> new Releases("1.0", "1.1").judge(c, run -> {
                    ran.add(run.release());
                    return LOST.filter(_ -> run.release().equals("1.0"));
                }));
        assertThat(ran, is(List.of("1.0", "1.1")));
    }

    @Test
    void aBugThatIsStillThereFails() {
        assertThat(verdict(release -> LOST), is(Verdict.FAIL));
    }

    @Test
    void oneThatDoesNotShowProvesNothing() {
        assertThat(verdict(release -> Optional.empty()), is(Verdict.INCONCLUSIVE));
        assertThat(ran, is(List.of("1.0", "1.0", "1.0")));
    }
}
