package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaseContextTest {
    private final List<String> seen = new ArrayList<>();

    private void look(Case c, Class<?> type) {
        seen.add(c.context().find(type).map(Object::toString).orElse("none"));
    }

    @Test
    void aValueLastsForItsScopeInAllThreads(@TempDir Path folder) {
        TestCase.run(folder, c -> {
            try (var _ = c.context().bind(String.class, "outer")) {
                c.scoped(() -> {
                    c.context().bind(String.class, "inner");
                    Thread.startVirtualThread(() -> look(c, String.class)).join();
                });
                c.rehearse(() -> look(c, String.class));
                look(c, String.class);
            }
            look(c, String.class);
        });
        assertThat(seen, contains("inner", "none", "outer", "none"));
    }
}
