package systems.rimio;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import cluster.Port;
import java.nio.file.Path;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.ProcessTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.s3.S3Bucket;

@Tag("long")
class RootsOfNodesTest {
    @TempDir
    private Path folder;

    @Test
    void onlyANodeWithATlsAddressKeepsTheRootsOfTheSystem() {
        Result result = TestCase.run(folder, c -> {
            c.check("plain.has-one-root", hasOneRoot(c, "http"), is(true));
            c.check("tls.has-those-of-the-system", hasOneRoot(c, "https"), is(false));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private static boolean hasOneRoot(Case c, String scheme) {
        var bucket = new S3Bucket(scheme + "://" + c.closeAtEnd(Port.free()).address(), "b", "r", "id", "a-secret");
        Path root = c.repository().root().resolve("lib/systems/rimio/one-root.pem");
        try (var cluster = Rimio.cluster(c).archive(bucket).start()) {
            long pid = cluster.node(1).process().pid();
            return root.toFile().isFile()
                    && ProcessTable.startedWith("SSL_CERT_FILE=" + root).stream()
                            .anyMatch(p -> p.pid() == pid);
        }
    }
}
