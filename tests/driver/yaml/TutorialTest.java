package driver.yaml;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import runner.WarmUserFolder;

/** The store of docs/tutorial.md with the generated client. */
@Tag("long")
class TutorialTest {
    @AutoClose
    private final WarmUserFolder user = WarmUserFolder.take();

    @BeforeEach
    void copyTheExample() throws IOException {
        user.newDriver("store.yaml", "--lang", "python");
        Files.delete(user.path().resolve("store.yaml"));
        user.copy("docs/examples", "store.py", "store.yaml");
    }

    @Test
    void theHuntIsRedUntilTheFix() throws IOException {
        String hunt = "hunt --driver store.yaml --shrink-minutes 0";
        assertThat(user.run(hunt, 1), allOf(containsString("found after"), containsString("linearizable")));
        user.edit("store.py", "len(peers) // 2", "len(peers) // 2 + 1");
        assertThat(user.run(hunt + " --minutes 0.1", 0), containsString("1 PASS"));
    }

    @Test
    void aClientThatBreaksInAHuntIsAnError() throws IOException {
        user.edit(
                "store-client.py",
                "op = request[\"op\"]",
                "op = request[\"op\"]; assert 'hunt' not in request.get('key', '')");
        assertThat(
                user.run("248 --driver store.yaml", 3),
                allOf(
                        containsString("the client program exited with code 1"),
                        containsString("AssertionError"),
                        not(containsString("FAIL 248"))));
    }
}
