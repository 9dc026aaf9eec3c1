package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cluster makes its last checks while it closes, and must still find what it was started on. */
class ResourcesTest {
    private final Resources resources = new Resources();
    private final List<Disk> seenWhileClosing = new ArrayList<>();

    private record Disk(String name) implements AutoCloseable {
        @Override
        public void close() {
            // holds nothing
        }
    }

    private void addClusterBetweenTwoDisks() {
        resources.add(new Disk("older"));
        resources.add(() -> seenWhileClosing.addAll(resources.ofType(Disk.class)));
        resources.add(new Disk("newer"));
    }

    @Test
    void olderResourcesStayOpenAtTheEndOfACase() {
        addClusterBetweenTwoDisks();
        resources.close((_, e) -> {
            throw new AssertionError(e);
        });
        assertThat(seenWhileClosing, contains(new Disk("older")));
        assertThat(resources.ofType(Disk.class), empty());
    }

    @Test
    void anErrorInOneResourceLeavesNoOtherOpen() {
        List<String> events = new ArrayList<>();
        resources.add(() -> events.add("the clients stop"));
        resources.add(() -> {
            throw new AssertionError("a last check fails");
        });
        resources.close((_, e) -> events.add(e.getMessage()));
        assertThat(events, contains("a last check fails", "the clients stop"));
    }

    @Test
    void olderResourcesStayOpenAtTheEndOfAScope() throws Exception {
        var outer = resources.add(new Disk("outer"));
        try (var _ = resources.scope()) {
            addClusterBetweenTwoDisks();
        }
        assertThat(seenWhileClosing, contains(new Disk("older"), outer));
        assertThat(resources.ofType(Disk.class), contains(outer));
    }
}
