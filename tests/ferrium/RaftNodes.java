package ferrium;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.conf.Parameters;

/** Starts nodes of the reference server in the test's JVM, with the default configuration. */
final class RaftNodes {
    private RaftNodes() {}

    static RaftNode start(int id, Path data) throws IOException {
        String text = DefaultConfig.TEXT.replace("id = 1", "id = " + id).replace("./data", data.toString());
        return RaftNode.start(Config.of(Toml.parse(text, Defects.NONE)), new Parameters(), Defects.NONE);
    }
}
