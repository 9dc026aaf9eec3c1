package systems.etcd;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import kit.SetupError;
import org.junit.jupiter.api.Test;

class EtcdEndpointTest {
    @Test
    void isTakenAsEtcdsOwnToolsTakeIt() {
        for (String endpoint : List.of("127.0.0.1:2379", "http://127.0.0.1:2379", " http://127.0.0.1:2379/ "))
            assertThat(Etcd.hostAndPort(endpoint), is("127.0.0.1:2379"));
        assertThat(Etcd.hostAndPort("http://[::1]:2379"), is("[::1]:2379"));
        for (String endpoint : List.of("https://h:2379", "h", "http://h:2379/v3"))
            assertThat(
                    assertThrows(SetupError.class, () -> Etcd.hostAndPort(endpoint))
                            .getMessage(),
                    containsString("--etcd-endpoints " + endpoint));
    }
}
