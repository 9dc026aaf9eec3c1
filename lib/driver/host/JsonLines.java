package driver.host;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads and writes one JSON object per line. Loading an object mapper would slow each restart down. */
final class JsonLines {
    private static final JsonFactory JSON = new JsonFactory();

    private final BufferedReader input;
    private final JsonGenerator output;

    /** A request: its scalar fields as text, and its one nested object. */
    record Request(Map<String, String> fields, Map<String, String> nested) {
        String get(String name) {
            return fields.get(name);
        }
    }

    JsonLines(Socket socket) throws IOException {
        input = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        output = JSON.createGenerator(socket.getOutputStream()).setRootValueSeparator(null);
    }

    Request read() throws IOException {
        String line = input.readLine();
        if (line == null) throw new EOFException();
        var request = new Request(new LinkedHashMap<>(), new LinkedHashMap<>());
        try (JsonParser parser = JSON.createParser(line)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (!token.isScalarValue()) continue;
                boolean topLevel = parser.getParsingContext().getParent().inRoot();
                (topLevel ? request.fields : request.nested).put(parser.currentName(), parser.getValueAsString());
            }
        }
        return request;
    }

    void write(Map<String, ?> fields) throws IOException {
        output.writeStartObject();
        for (Map.Entry<String, ?> field : fields.entrySet()) {
            output.writeFieldName(field.getKey());
            writeValue(field.getValue());
        }
        output.writeEndObject();
        output.writeRaw('\n');
        output.flush();
    }

    private void writeValue(Object value) throws IOException {
        if (value instanceof Map.Entry<?, ?> entry) {
            writeValue(Arrays.asList(entry.getKey(), entry.getValue()));
        } else if (value instanceof Collection<?> elements) {
            output.writeStartArray();
            for (Object element : elements) writeValue(element);
            output.writeEndArray();
        } else {
            output.writeObject(value);
        }
    }
}
