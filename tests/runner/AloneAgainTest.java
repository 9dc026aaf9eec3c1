package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A case that a starved machine left undecided runs once more, when the other cases of its run have ended. */
class AloneAgainTest {
    private static final String FILES = """
        var root = c.repository().root();
        var busy = root.resolve("busy");
        var attempts = root.resolve("attempts");
        """;
    /** It goes on for two seconds after the first attempt of its neighbour. */
    private static final String NEIGHBOUR = FILES + """
        java.nio.file.Files.createFile(busy);
        while (!attempts.toFile().exists()) Thread.sleep(20);
        Thread.sleep(2000);
        c.check("it.holds", busy.toFile().delete(), is(true));
        """;

    private static final String UNDECIDED = FILES + """
        boolean first = !attempts.toFile().exists();
        while (first && !busy.toFile().exists()) Thread.sleep(20);
        java.nio.file.Files.writeString(attempts, first ? "." : java.nio.file.Files.readString(attempts) + ".");
        if (%s) %s;
        c.check("it.is-alone", busy.toFile().exists(), is(false));
        """;
    private static final String STARVES = "kit.TestCase.starve(c)";
    private SyntheticRepository repository;

    @BeforeEach
    void make() throws IOException {
        repository = new SyntheticRepository();
    }

    @AfterEach
    void remove() {
        repository.close();
    }

    private SyntheticRepository.Ended run(String when, String ending) throws Exception {
        repository.with("001_neighbour", "", NEIGHBOUR).with("002_starved", "", UNDECIDED.formatted(when, ending));
        return repository.run("--jobs", "2");
    }

    private int attempts() throws IOException {
        return Files.readString(repository.root.resolve("attempts")).length();
    }

    @Test
    void theSecondAttemptDecides() throws Exception {
        var ended = run("first", STARVES);
        assertThat(ended.output(), ended.verdicts(), is(Map.of("001_neighbour", "PASS", "002_starved", "FLAKY")));
        assertThat(ended.output(), containsString("it is run again, alone"));
    }

    @Test
    void thereIsNoThirdOne() throws Exception {
        assertThat(run("true", STARVES).verdicts().get("002_starved"), is("INCONCLUSIVE"));
        assertThat(attempts(), is(2));
    }

    @Test
    void aFaultThatDidNotStrikeIsNotTriedAgain() throws Exception {
        assertThat(
                run("first", "throw new kit.NoWitness(kit.verdict.Starved.WORDS)")
                        .verdicts()
                        .get("002_starved"),
                is("INCONCLUSIVE"));
        assertThat(attempts(), is(1));
    }
}
