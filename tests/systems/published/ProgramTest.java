package systems.published;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertThrows;

import kit.Skipped;
import org.junit.jupiter.api.Test;

class ProgramTest {
    @Test
    void whereToGetAMissingOneIsSaid() {
        var skipped = assertThrows(Skipped.class, () -> new Releases("0.0.1", "0.0.2").of(Program.ETCD));
        assertThat(
                skipped.getMessage(),
                containsString("etcd-0.0.1 is not on the PATH: put etcd of"
                        + " https://github.com/etcd-io/etcd/releases/tag/v0.0.1 there under this name"));
    }
}
