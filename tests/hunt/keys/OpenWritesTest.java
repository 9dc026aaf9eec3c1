package hunt.keys;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import java.util.List;
import java.util.Optional;
import kit.Unchecked;
import org.junit.jupiter.api.Test;

class OpenWritesTest {
    @Test
    void onlyAWriteThatStillWaitsIsOverdueAndOnlyOnce() {
        var open = new OpenWrites();
        var slow = new Key("slow", Key.Use.UNIQUE);
        List<Optional<Key>> overdue = open.during(slow, () -> {
            var _ = open.during(new Key("answered", Key.Use.UNIQUE), () -> true);
            Unchecked.run(() -> Thread.sleep(OpenWrites.OVERDUE.multipliedBy(2)));
            return List.of(open.takeOverdue(), open.takeOverdue());
        });
        assertThat(overdue, contains(Optional.of(slow), Optional.empty()));
    }
}
