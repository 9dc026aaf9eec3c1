package kit.verdict;

import java.time.Duration;
import kit.Inconclusive;

/** The connection to a host broke. The case is undecided even if checks failed: its clients were cut off, too. */
public final class HostLost extends Inconclusive {
    private static final String BEGINS = "the connection broke to ";

    public HostLost(String host, String lastWords, Duration lease) {
        super(BEGINS + host + ", which undoes all faults by itself after " + lease.toSeconds() + " s of silence"
                + (lastWords.isEmpty() ? "" : ": " + lastWords));
    }
}
