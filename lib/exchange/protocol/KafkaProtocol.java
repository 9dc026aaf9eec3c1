package exchange.protocol;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/** Kafka's requests, labelled by their API. Answers name the proxy in place of the broker, so that clients stay with it. */
final class KafkaProtocol implements Protocol {
    private static final int HEADER_BYTES = 14;
    private static final int CLIENT_ID_OFFSET = 12;
    private static final int MAX_VERSION = 40;

    private final KafkaRedirect redirect;
    /** The correlation ids of the answers to rewrite. */
    private final Set<Integer> namingBrokers = new HashSet<>();

    private byte[] incomplete = {};

    KafkaProtocol(InetSocketAddress broker, int proxyPort) {
        redirect = new KafkaRedirect(broker, proxyPort);
    }

    /** Without a client id, a header is so unspecific that only a request for versions or metadata counts. */
    static boolean begins(ByteBuffer first) {
        if (first.limit() < HEADER_BYTES) return false;
        int frameBytes = Integer.BYTES + first.getInt(0);
        short api = first.getShort(4);
        int idBytes = first.getShort(CLIENT_ID_OFFSET);
        boolean plausible = frameBytes >= HEADER_BYTES + Math.max(0, idBytes)
                && frameBytes <= first.limit()
                && ApiKeys.hasId(api)
                && Short.toUnsignedInt(first.getShort(6)) < MAX_VERSION;
        if (!plausible) return false;
        if (idBytes <= 0) return api == ApiKeys.API_VERSIONS.id || api == ApiKeys.METADATA.id;
        return Protocol.text(first.slice(HEADER_BYTES, idBytes)).chars().noneMatch(Character::isISOControl);
    }

    @Override
    public String read(ByteBuffer bytes) {
        ByteBuffer request = Protocol.take(bytes, bytes.getInt());
        ApiKeys api = ApiKeys.forId(request.getShort());
        var _ = request.getShort(); // the version
        if (KafkaRedirect.concerns(api)) namingBrokers.add(request.getInt());
        return api.name;
    }

    @Override
    public byte[] answered(byte[] bytes) {
        ByteBuffer rest = ByteBuffer.wrap(Bytes.concat(incomplete, bytes));
        var whole = new ByteArrayOutputStream();
        while (rest.remaining() >= Integer.BYTES
                && Integer.toUnsignedLong(rest.getInt(rest.position())) <= rest.remaining() - Integer.BYTES) {
            byte[] answer = new byte[Integer.BYTES + rest.getInt(rest.position())];
            rest.get(answer);
            if (answer.length >= 2 * Integer.BYTES
                    && namingBrokers.remove(ByteBuffer.wrap(answer).getInt(Integer.BYTES)))
                answer = redirect.applyTo(answer);
            whole.writeBytes(answer);
        }
        incomplete = Arrays.copyOfRange(rest.array(), rest.position(), rest.limit());
        return whole.toByteArray();
    }
}
