package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import kit.SetupError;
import org.junit.jupiter.api.Test;

class LeastVersionTest {
    private static void etcd(String said) {
        LeastVersion.require("etcd", said, "3.4", "its gateway is at /v3");
    }

    @Test
    void namesWhatIsTooOldAndWhatWouldDo() {
        for (String good :
                List.of("etcd Version: 3.4.0\nGo Version: go1.12", "etcd Version: 3.10.1", "etcd Version: 4.0"))
            etcd(good);
        assertThat(
                assertThrows(SetupError.class, () -> etcd("etcd Version: 3.3.25\nGo Version: go1.15"))
                        .getMessage(),
                is("etcd 3.3.25 is too old; need 3.4+: its gateway is at /v3"));
        assertThat(
                assertThrows(SetupError.class, () -> etcd("usage: etcd")).getMessage(),
                is("etcd prints no version; need 3.4+: its gateway is at /v3"));
    }
}
