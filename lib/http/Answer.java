package http;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import okio.BufferedSource;

/** An answer as the server sent it, read whole. */
record Answer(int status, HttpHeaders headers, byte[] body) {
    private static final int LIMIT_BYTES = 256 << 20;

    /** @param lines names and values in turn */
    static HttpHeaders headers(List<String> lines) throws ProtocolException {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 0; i < lines.size(); i += 2) {
            if (lines.get(i).isBlank()) throw new ProtocolException("no HTTP header: " + lines.get(i + 1));
            headers.computeIfAbsent(lines.get(i).strip(), name -> new ArrayList<>())
                    .add(lines.get(i + 1));
        }
        return HttpHeaders.of(headers, (name, value) -> true);
    }

    /** @param length that the server promised, or -1 */
    static byte[] body(BufferedSource in, long length) throws IOException {
        try {
            if (in.request(LIMIT_BYTES + 1L)) throw new BodyTooLarge(LIMIT_BYTES);
        } catch (ProtocolException e) {
            if (length < 0) throw e;
            throw new EOFException("the body ends after " + in.getBuffer().size() + " of " + length + " bytes");
        }
        return in.readByteArray();
    }
}
