package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Constants of an enum are named on the command line as they are listed. */
class SeededDefectTest {
    private enum Planted {
        READS_NOTHING,
        LATE
    }

    @Test
    void isNamedAsItIsListed() {
        SeededDefect listed = SeededDefect.of("own", Planted.values(), _ -> "3", _ -> "nothing is read")
                .getFirst();
        assertThat(listed, is(new SeededDefect("own", "reads-nothing", "3", "nothing is read")));
        assertThat(
                SeededDefect.named(Planted.class, List.of("late", listed.name())),
                is(List.of(Planted.LATE, Planted.READS_NOTHING)));
    }

    @Test
    void anUnknownNameIsAnsweredWithAll() {
        var unknown = assertThrows(UsageError.class, () -> SeededDefect.named(Planted.class, List.of("early")));
        assertThat(unknown.getMessage(), is("--defect early: choose from [reads-nothing, late]"));
    }
}
