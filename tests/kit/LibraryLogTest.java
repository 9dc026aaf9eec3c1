package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A library that complains is heard in the log of the case. */
class LibraryLogTest {
    @Test
    void aWarningStandsInTheLogOfTheCase(@TempDir Path folder) throws IOException {
        var told = new LogRecord(Level.WARNING, "connection {0} is lost");
        told.setLoggerName("a.client");
        told.setParameters(new Object[] {7});
        told.setThrown(new IOException("closed"));
        try (Trail trail = TestTrail.in(folder)) {
            new LibraryLog(trail).publish(told);
        }
        assertThat(
                Files.readString(folder.resolve("case.log")),
                endsWith(" a.client: connection 7 is lost (java.io.IOException: closed)\n"));
    }
}
