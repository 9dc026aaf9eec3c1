package exchange.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Ints;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;

/** Replaces a broker's address in an answer by the proxy's. In every version, the port follows the host directly. */
public record KafkaRedirect(InetSocketAddress broker, int proxyPort) {
    private static final String PROXY_HOST = "127.0.0.1";
    private static final Pattern HOST = Pattern.compile("[\\w.:-]+");
    /** The frame's length and the correlation id. */
    private static final int HEADER_BYTES = 8;
    /** A longer name would need a second byte for its length. */
    private static final int MAX_HOST_BYTES = 126;

    private static final Set<ApiKeys> NAMING_BROKERS =
            Set.of(ApiKeys.METADATA, ApiKeys.FIND_COORDINATOR, ApiKeys.DESCRIBE_CLUSTER);

    /** Whether the answers of this API name brokers. */
    public static boolean concerns(ApiKeys api) {
        return NAMING_BROKERS.contains(api);
    }

    /** Takes and returns a whole frame. */
    public byte[] applyTo(byte[] answer) {
        var result = new ByteArrayOutputStream();
        ByteBuffer numbers = ByteBuffer.wrap(answer);
        int copied = 0;
        for (int at = HEADER_BYTES; at + Integer.BYTES <= answer.length; at++) {
            if (numbers.getInt(at) != broker.getPort()) continue;
            Optional<String> host = hostBefore(answer, at).filter(this::mayNameBroker);
            if (host.isEmpty()) continue;
            int lengthAt = at - host.get().length() - 1;
            if (lengthAt < copied) continue;
            result.write(answer, copied, lengthAt - copied);
            result.write(answer[lengthAt] - host.get().length() + PROXY_HOST.length());
            result.writeBytes(PROXY_HOST.getBytes(US_ASCII));
            result.writeBytes(Ints.toByteArray(proxyPort));
            copied = at + Integer.BYTES;
        }
        result.write(answer, copied, answer.length - copied);
        byte[] frame = result.toByteArray();
        ByteBuffer.wrap(frame).putInt(frame.length - Integer.BYTES);
        return frame;
    }

    /** A string follows its length in two bytes or, in newer versions, its length plus one in a single byte. */
    private static Optional<String> hostBefore(byte[] answer, int end) {
        for (int length = Math.min(MAX_HOST_BYTES, end - HEADER_BYTES - 1); length > 0; length--) {
            int start = end - length;
            boolean fits = answer[start - 1] == length + 1 || (answer[start - 1] == length && answer[start - 2] == 0);
            String text = new String(answer, start, length, US_ASCII);
            if (fits && HOST.matcher(text).matches()) return Optional.of(text);
        }
        return Optional.empty();
    }

    /** Brokers of one machine can share a port on different loopback addresses. */
    private boolean mayNameBroker(String host) {
        return !host.startsWith("127.") || host.equals(broker.getAddress().getHostAddress());
    }
}
