package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultProxyTest {
    @Test
    void aToxiproxyOnThePathIsNotUsed(@TempDir Path programs) throws Exception {
        Path installed = Files.writeString(programs.resolve("toxiproxy-server"), "#!/bin/sh\nexit 1\n");
        assertThat(installed.toFile().setExecutable(true), is(true));
        String path = programs + File.pathSeparator + System.getenv("PATH");
        String body = "c.check(\"proxy.kind\", toxiproxy.ToxiproxyServer.of(c).origin(), is(\"embedded\"));";
        try (var repository = new SyntheticRepository().with("001_links", "", body)) {
            var ended = repository.await(repository.start(Map.of("PATH", path, "TOXIPROXY_BIN", "")));
            assertThat(ended.output(), ended.verdicts(), is(Map.of("001_links", "PASS")));
        }
    }
}
