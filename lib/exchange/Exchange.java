package exchange;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One request of a service to a dependency, with its answer.
 *
 * @param label such as {@code INSERT orders}; it has no values
 * @param number its position among all exchanges of the recording, from 1
 */
public record Exchange(String caller, String dependency, String label, int number) {
    /** Begins the label of an answer to a request from before the recording, such as a blocking read. */
    static final String EARLIER = "earlier ";

    boolean wasSentEarlier() {
        return label.startsWith(EARLIER);
    }

    /** What its repetitions have in common, as one word of a command line. */
    String key() {
        return Stream.of(caller, dependency, label)
                .map(part -> part.replaceAll("[^\\w./-]+", "_"))
                .collect(Collectors.joining(":"));
    }

    @Override
    public String toString() {
        return label + " (" + caller + " → " + dependency + ", exchange " + number + ")";
    }
}
