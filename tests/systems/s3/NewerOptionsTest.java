package systems.s3;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import cluster.Program;
import java.util.List;
import org.junit.jupiter.api.Test;
import systems.s3.products.SeaweedFs;

/** A release is given what its own help names, and no more. */
class NewerOptionsTest {
    @Test
    void anOlderReleaseIsNotAskedForWhatItDoesNotKnow() throws Exception {
        var older = new Program(List.of("echo", "-master.telemetry bool, -s3.port.lance"));
        assertThat(new SeaweedFs().newerOptions(older), contains("-master.telemetry=false", "-s3.port.lance=0"));
    }
}
