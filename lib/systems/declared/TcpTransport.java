package systems.declared;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import kit.Processors;
import kit.os.Sockets;

/** A request by {@code tcp}. Its answer ends at the server's close, at a pause, or once a write has its match. */
record TcpTransport(String address, String sent) implements Transport {
    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final int BUFFER_BYTES = 1 << 16;

    @Override
    public List<String> templates() {
        return List.of(address, sent);
    }

    @Override
    public String describe(Call call) {
        return "to " + call.fill(address) + ": " + call.fill(sent);
    }

    @Override
    public Response send(Call call) throws IOException {
        var answer = new ByteArrayOutputStream();
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(Sockets.address(call.fill(address)));
            socket.getOutputStream().write(call.fill(sent).getBytes(UTF_8));
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count; (count = socket.getInputStream().read(buffer)) >= 0; ) {
                answer.write(buffer, 0, count);
                if (answer.size() > MAX_ANSWER_BYTES) throw Transport.tooLarge();
                if (call.expected()
                        .filter(it -> it.matcher(answer.toString(UTF_8)).find())
                        .isPresent()) break;
                socket.setSoTimeout(
                        (int) Processors.stretched(call.quiet().orElse(PAUSE)).toMillis());
            }
        } catch (SocketTimeoutException e) {
            return new Response(Response.Kind.SUCCESS, "answered", answer.toString(UTF_8));
        }
        if (answer.size() == 0) return Response.failure("closed without an answer");
        return new Response(Response.Kind.SUCCESS, "answered", answer.toString(UTF_8));
    }
}
