package hunt.keys;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RivalsTest {
    private final Rivals rivals = new Rivals();

    private List<KeyOperation> take(int writes) {
        Stream<Optional<KeyOperation>> next = Stream.generate(rivals::next);
        return next.limit(writes).flatMap(Optional::stream).toList();
    }

    @Test
    void onlyAReadModifyWriteInFlightGetsAFewRivals() {
        assertThat(rivals.inviteDuring(KeyOperation.CAS, () -> take(5)), contains(KeyOperation.CAS, KeyOperation.CAS));
        assertThat(rivals.inviteDuring(KeyOperation.SET, () -> take(5)), empty());
        assertThat(rivals.inviteDuring(KeyOperation.APPEND, () -> take(1)), contains(KeyOperation.APPEND));
        assertThat(take(5), empty());
    }
}
