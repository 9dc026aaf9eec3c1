package fault;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiskDamageTest {
    @Test
    void onlyTheLastFileOfEachSeriesIsCurrent() {
        List<Path> files = Stream.of(
                        "CURRENT", "snap/2-99/state", "snap/2-130/state", "wal/0009.wal", "wal/000a.wal", "raft.db")
                .map(Path::of)
                .toList();
        assertThat(
                DiskDamage.supersededIn(files),
                containsInAnyOrder(Path.of("snap/2-99/state"), Path.of("wal/0009.wal")));
    }
}
