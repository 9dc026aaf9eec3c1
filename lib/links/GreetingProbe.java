package links;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import kit.Unchecked;
import kit.os.Sockets;

/** Times a link to a server that speaks first. Its greeting passes for an answer, but does not wait for the question. */
final class GreetingProbe {
    private static final Duration GREETING_LIMIT = Duration.ofSeconds(1);
    /** For the rest of a greeting that comes in several writes. */
    private static final Duration GREETING_TIME = Duration.ofMillis(200);

    private static final Duration SCHEDULING_MARGIN = Duration.ofMillis(300);

    private GreetingProbe() {}

    /** Whether the server seems to answer the link's question before it was sent. */
    static boolean isNeededFor(Link link) {
        Question unsent = new Question() {
            @Override
            public byte[] bytes(int paddingBytes) {
                return new byte[0];
            }

            @Override
            public boolean isAnsweredBy(byte[] soFar) {
                return link.question().isAnsweredBy(soFar);
            }
        };
        return Probe.of(link.upstream(), unsent, 0, GREETING_LIMIT).outcome() == Outcome.ANSWERS;
    }

    /** A second connection that asks nothing tells a reaction from a heartbeat or an idle timeout. */
    static boolean reactsWithin(Link link, int paddingBytes, Duration limit) {
        Optional<Duration> reaction = timeReaction(link, link.question().bytes(paddingBytes), limit);
        return reaction.isPresent()
                && timeReaction(
                                link,
                                new byte[0],
                                reaction.get().multipliedBy(2).plus(SCHEDULING_MARGIN))
                        .isEmpty();
    }

    /** The time from a request after the greeting to the next byte or the connection's end, if it is below the limit. */
    private static Optional<Duration> timeReaction(Link link, byte[] request, Duration limit) {
        long start = System.nanoTime();
        try (Socket socket = Sockets.connect(link.listen(), (int) Deviations.ANSWER_LIMIT.toMillis())) {
            socket.setTcpNoDelay(true);
            skipGreeting(socket);
            socket.setSoTimeout((int) limit.toMillis());
            start = System.nanoTime();
            socket.getOutputStream().write(request);
            socket.getInputStream().read();
        } catch (SocketTimeoutException _) {
            return Optional.empty();
        } catch (IOException _) {
            // A reset is a reaction, too.
        }
        return Optional.of(Duration.ofNanos(System.nanoTime() - start)).filter(took -> took.compareTo(limit) < 0);
    }

    private static void skipGreeting(Socket socket) throws IOException {
        socket.setSoTimeout((int) Deviations.ANSWER_LIMIT.toMillis());
        InputStream in = socket.getInputStream();
        if (in.read() < 0) return;
        Unchecked.await(() -> Thread.sleep(GREETING_TIME));
        in.skipNBytes(in.available());
    }
}
