package kit.text;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import kit.Unchecked;

/** The JSON mapper that the kit and the runner share. */
public final class Json {
    public static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    /** One line in ASCII, which survives any encoding of the stream. */
    public static String line(Object value) {
        return Unchecked.get(
                () -> MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII).writeValueAsString(value));
    }

    /** The tree in a file; a missing node if the file is missing or damaged. */
    public static JsonNode orMissing(Path file) {
        return Unchecked.orElse(MAPPER.missingNode(), () -> MAPPER.readTree(file.toFile()));
    }

    /** Replaces {@code JsonNode.valueStream()}, which a JUnit project with Jackson before 2.19 does not have. */
    public static Stream<JsonNode> values(JsonNode container) {
        return StreamSupport.stream(container.spliterator(), false);
    }

    public static byte[] indented(Object value) {
        return Unchecked.get(() -> MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(value));
    }
}
