package systems.redis;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Path;
import java.util.List;
import kit.Result;
import kit.TestCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which Redis a case takes when one answers that nobody named. */
class FoundRedisTest {
    @TempDir
    private Path redisFolder;

    @TempDir
    private Path run;

    /** What a case of the run notes about its Redis; {@code usual} stands for the address at which one is looked for. */
    private static String chosen(Path runFolder, String usual, String... flags) {
        Result result = TestCase.run(
                runFolder,
                List.of(flags),
                c -> c.check("redis.answers", RedisStore.of(c, usual).ping(), is("PONG")));
        return result.notes().isEmpty() ? result.reason() : result.notes().getFirst();
    }

    @Test
    void anEmptyOneServesTheWholeRun() throws Exception {
        try (var redis = new TestRedis(redisFolder)) {
            String used = "redis: " + redis.url + " (found running)";
            assertThat(chosen(run, redis.url), is(used));
            redis.hold(2000);
            assertThat("the keys may be those of this run", chosen(run, redis.url), is(used));
            redis.close();
            assertThat(chosen(run, redis.url), containsString("as nothing answers there"));
        }
    }

    @Test
    void aFullOneIsLeftToItsOwner(@TempDir Path nextRun) throws Exception {
        try (var redis = new TestRedis(redisFolder)) {
            redis.hold(2000);
            String first = chosen(run, redis.url);
            assertThat(first, allOf(not(containsString("redis: " + redis.url)), containsString("(embedded; not ")));
            redis.hold(0);
            assertThat("all cases of a run agree", chosen(run, redis.url), is(first));
            assertThat(
                    "the next run looks again",
                    chosen(nextRun, redis.url),
                    is("redis: " + redis.url + " (found running)"));
        }
    }

    @Test
    void theOneThatIsNamedIsUsedAsItIs() throws Exception {
        try (var redis = new TestRedis(redisFolder)) {
            redis.hold(2000);
            assertThat(
                    chosen(run, "redis://127.0.0.1:1", "--redis-url", redis.url),
                    is("redis: " + redis.url + " (as given, though it holds 2,000 keys)"));
        }
        try (var redis = new TestRedis(redisFolder, "--requirepass", "sesame")) {
            assertThat(
                    chosen(run, "redis://127.0.0.1:1", "--redis-url", redis.url.replace("//", "//:w0ng-key@")),
                    allOf(containsString("WRONGPASS"), not(containsString("w0ng-key"))));
        }
    }
}
