package http;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import kit.Patience;
import kit.Unchecked;
import okio.Buffer;
import okio.BufferedSource;
import okio.Okio;

/**
 * A request that goes out byte for byte, by a connection of its own, and an answer that is read strictly (RFC 9112 §6),
 * also while the request is still being sent. It is there for what okhttp cannot send or hear.
 *
 * @param headers names and values in turn
 * @param body null for none
 */
record RawRequest(String method, String path, List<String> headers, byte[] body) {
    private static final int LINE_LIMIT_BYTES = 64 << 10;

    Answer send(ClientSocket socket, InetSocketAddress to, Patience patience) throws IOException {
        var alarm = patience.whenOver(socket::close);
        try (socket) {
            socket.connect(to, ClientSocket.CONNECT_LIMIT_MS);
            OutputStream out = socket.getOutputStream();
            Thread.ofVirtual().start(() -> write(out));
            return read(Okio.buffer(Okio.source(socket.getInputStream())));
        } catch (IOException e) {
            boolean late = patience.isOver() || e instanceof SocketTimeoutException;
            throw late ? new SocketTimeoutException(socket.missing()) : e;
        } finally {
            alarm.cancel(false);
        }
    }

    private void write(OutputStream out) {
        var all = new Buffer().writeUtf8(method + " " + path + " HTTP/1.1\r\n");
        for (int i = 0; i < headers.size(); i += 2) all.writeUtf8(headers.get(i) + ": " + headers.get(i + 1) + "\r\n");
        all.writeUtf8("\r\n").write(body == null ? new byte[0] : body);
        Unchecked.quietly(() -> out.write(all.readByteArray())); // what the server said before can still be read
    }

    private Answer read(BufferedSource in) throws IOException {
        String line = line(in);
        if (!line.matches("HTTP/1\\.[01] \\d{3}( .*)?")) throw new ProtocolException("no HTTP status line: " + line);
        int status = Integer.parseInt(line.substring(9, 12));
        HttpHeaders headers = headers(in);
        if (status / 100 == 1) return read(in); // after an interim answer, such as 100 Continue
        boolean bare = method.equals("HEAD") || status == 204 || status == 304;
        return new Answer(status, headers, bare ? new byte[0] : body(in, headers));
    }

    private static HttpHeaders headers(BufferedSource in) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            lines.addAll(List.of(
                    line.substring(0, Math.max(0, colon)),
                    line.substring(colon + 1).strip()));
        }
        return Answer.headers(lines);
    }

    private static String line(BufferedSource in) throws IOException {
        long end = in.indexOf((byte) '\n', 0, LINE_LIMIT_BYTES);
        if (end < 0) throw new EOFException(in.exhausted() ? "the server closed the connection" : "a line without end");
        return in.readString(end + 1, StandardCharsets.ISO_8859_1).replaceFirst("\r?\n$", "");
    }

    private static byte[] body(BufferedSource in, HttpHeaders headers) throws IOException {
        String length = headers.firstValue("content-length").orElse(null);
        if (!headers.firstValue("transfer-encoding").orElse("").equalsIgnoreCase("chunked")) {
            return length == null ? Answer.body(in, -1) : exactly(in, number(length, 10));
        }
        var body = new Buffer();
        while (true) {
            int size = number(line(in).replaceFirst(";.*", "").strip(), 16);
            if (size == 0) break;
            body.write(exactly(in, size));
            if (!line(in).isEmpty()) throw new ProtocolException("a chunk is longer than its size");
        }
        headers(in); // trailers
        return body.readByteArray();
    }

    private static byte[] exactly(BufferedSource in, int size) throws IOException {
        if (in.request(size)) return in.readByteArray(size);
        throw new EOFException("the body ends after " + in.getBuffer().size() + " of " + size + " bytes");
    }

    private static int number(String text, int radix) throws ProtocolException {
        if (text.matches(radix == 16 ? "0*\\p{XDigit}{1,7}" : "0*\\d{1,9}")) return Integer.parseInt(text, radix);
        throw new ProtocolException("no length: " + text);
    }
}
