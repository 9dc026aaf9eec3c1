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
    private static final Duration GREETING_TIME = Duration.ofMillis(400);

    private static final Duration SCHEDULING_MARGIN = Duration.ofMillis(200);

    private GreetingProbe() {}

    /** Whether the server seems to answer before it is asked. A slow server gets more time, as the probe shows. */
    static boolean speaksFirst(Link link, Probe probe) {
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
        Duration limit = GREETING_LIMIT.plusNanos(2 * probe.tookNanos());
        return Probe.of(link.upstream(), unsent, 0, limit).outcome() == Outcome.ANSWERS;
    }

    /** A last connection asks nothing, and listens earlier and longer. What it hears, too, was no reaction. */
    static boolean reactsWithin(Link link, int paddingBytes, Duration limit) {
        byte[] question = link.question().bytes(paddingBytes);
        Duration askAfter = GREETING_TIME.plus(SCHEDULING_MARGIN);
        if (timeReaction(link, askAfter, question, limit).isEmpty()) return false;
        // That may have been a heartbeat from a shared timer. If so, the next two connections both begin at a tick.
        Optional<Duration> reaction = timeReaction(link, askAfter, question, limit);
        if (reaction.isEmpty()) return false;
        Duration window = reaction.get().plus(SCHEDULING_MARGIN).multipliedBy(2);
        return timeReaction(link, GREETING_TIME, new byte[0], window).isEmpty();
    }

    /** The time from a request after the greeting to the next byte or the connection's end, if it is below the limit. */
    private static Optional<Duration> timeReaction(Link link, Duration greetingTime, byte[] request, Duration limit) {
        long start = System.nanoTime();
        try (Socket socket = Sockets.connect(link.listen(), (int) Deviations.ANSWER_LIMIT.toMillis())) {
            socket.setTcpNoDelay(true);
            skipGreeting(socket, greetingTime);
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

    private static void skipGreeting(Socket socket, Duration greetingTime) throws IOException {
        socket.setSoTimeout((int) Deviations.ANSWER_LIMIT.toMillis());
        InputStream in = socket.getInputStream();
        if (in.read() < 0) return;
        Unchecked.await(() -> Thread.sleep(greetingTime));
        in.skipNBytes(in.available());
    }
}
