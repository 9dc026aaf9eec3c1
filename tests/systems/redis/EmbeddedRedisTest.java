package systems.redis;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Port;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import kit.Result;
import kit.Skipped;
import kit.TestCase;
import kit.Verdict;
import kit.cleanup.SharedProcesses;
import net.fornwall.jelf.ElfFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmbeddedRedisTest {
    /** The load commands of Mach-O name each library by its whole path. */
    @ParameterizedTest
    @ValueSource(strings = {"aarch64", "x86_64"})
    void onAMacItNeedsOnlyTheSystemsLibrary(String processor) throws IOException {
        String binary = new String(bytesFor("Mac OS X", processor), StandardCharsets.ISO_8859_1);
        List<String> libraries = Pattern.compile("\0([/@][\\w/@.+-]+\\.dylib)\0")
                .matcher(binary)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(libraries, contains("/usr/lib/libSystem.B.dylib"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"aarch64", "amd64"})
    void onLinuxItIsStatic(String processor) throws IOException {
        assertThat(ElfFile.from(bytesFor("Linux", processor)).getInterpreter(), nullValue());
    }

    private static byte[] bytesFor(String system, String processor) throws IOException {
        try (var in = EmbeddedRedis.class.getResourceAsStream("/" + EmbeddedRedis.build(system, processor))) {
            return in.readAllBytes();
        }
    }

    @Test
    void anotherMachineIsToldTheRemedy() {
        var skip = assertThrows(Skipped.class, () -> EmbeddedRedis.build("Linux", "riscv64"));
        assertThat(
                skip.getMessage(),
                is("there is no embedded Redis for Linux on riscv64; start a Redis and give --redis-url"));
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
}
