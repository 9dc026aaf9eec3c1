package kit.text;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

class CausesTest {
    @Test
    void eachCauseIsToldOnce() {
        var reset = new SocketException("reset");
        assertThat(Causes.told(reset), is("java.net.SocketException: reset"));
        assertThat(
                Causes.told(new IOException("no answer", reset)),
                is("java.io.IOException: no answer, caused by java.net.SocketException: reset"));
        assertThat(Causes.told(new IOException(reset)), is("java.io.IOException: java.net.SocketException: reset"));
    }
}
