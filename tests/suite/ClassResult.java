package suite;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Optional;

/**
 * What the tests of one class came to. A {@link TestJvm} tells it as a line with a mark, since whatever a test starts may write to the same output.
 *
 * @param notes a line for each test that failed or was left out; @param failures each whole, with its stack
 */
public record ClassResult(
        String name,
        double seconds,
        double cpuSeconds,
        int passed,
        int failed,
        int skipped,
        List<String> notes,
        List<String> failures) {
    private static final String MARK = "@tests ";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Of a class whose JVM is gone. */
    static ClassResult lost(String name, double seconds, String why) {
        return new ClassResult(name, seconds, 0, 0, 1, 0, List.of("  ✗ " + why), List.of(name + "\n  " + why));
    }

    /** Begins with a line break: what was written before it may lack one. */
    String line() {
        try {
            return "\n" + MARK + JSON.writeValueAsString(this) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    static Optional<ClassResult> in(String line) {
        if (!line.startsWith(MARK)) return Optional.empty();
        try {
            return Optional.of(JSON.readValue(line.substring(MARK.length()), ClassResult.class));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("no result: " + line, e);
        }
    }
}
