package systems.redis;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import cluster.Port;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.cleanup.SharedProcesses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Its binaries were built elsewhere, some against libraries that a machine may lack. */
class EmbeddedRedisTest {
    private static Path script(Path folder, String text) throws Exception {
        Path script = Files.writeString(folder.resolve("redis-server"), "#!/bin/sh\n" + text + "\n");
        assertThat(script.toFile().setExecutable(true), is(true));
        return script;
    }

    /** https://github.com/codemonstur/embedded-redis/issues/27 for macOS, https://github.com/codemonstur/embedded-redis/issues/31 for Linux */
    @Test
    void aMissingLibraryIsNamedWithItsPackage(@TempDir Path folder) throws Exception {
        String mac =
                "'/opt/homebrew/opt/openssl@3/lib/libssl.3.dylib' (no such file), '/usr/lib/libssl.3.dylib' (no such"
                        + " file, not in dyld cache)";
        assertThat(EmbeddedRedis.remedy(mac), both(startsWith(mac)).and(containsString("brew install openssl@3")));
        String linux =
                "error while loading shared libraries: libssl.so.3: cannot open shared object file: No such file or"
                        + " directory";
        String complaint = EmbeddedRedis.complaint(script(folder, "echo '" + linux + "' >&2; exit 127"));
        assertThat(EmbeddedRedis.remedy(complaint), both(startsWith(linux)).and(containsString("apt install libssl3")));
        assertThat(
                EmbeddedRedis.remedy("Exec format error"), is("Exec format error; start a Redis and give --redis-url"));
    }

    @Test
    void oneThatEndedIsStartedAgain(@TempDir Path folder) {
        for (int i = 0; i < 2; i++) {
            Result result = TestCase.run(folder.resolve("" + i), c -> {
                try (Port nobody = Port.free()) {
                    c.check(
                            "redis.answers",
                            RedisStore.of(c, "redis://" + nobody.address()).ping(),
                            is("PONG"));
                }
            });
            assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
            SharedProcesses.endAll();
        }
    }

    @Test
    void oneThatRunsHasNothingToComplainOf(@TempDir Path folder) throws Exception {
        assertThat(EmbeddedRedis.complaint(EmbeddedRedis.unpacked(Repository.find())), is(""));
        assertThat(EmbeddedRedis.complaint(script(folder, "exit 3")), is("redis-server exited with 3"));
    }
}
