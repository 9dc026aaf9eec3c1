package hunt.simulated.editing;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** Makes the data of packets readable. */
final class Payloads {
    private static final int MAX_CHARS = 240;
    private static final String HIDDEN = "(not shown, since a secret spans the packets of this connection)";

    private Payloads() {}

    /** The packets are those of one direction of a connection. Secrets are masked before any is cut or escaped. */
    static List<String> previews(List<byte[]> packets) {
        List<String> texts = packets.stream()
                .map(data -> new String(data, StandardCharsets.ISO_8859_1))
                .toList();
        List<String> masked = texts.stream().map(Secrets::mask).toList();
        if (!String.join("", masked).equals(Secrets.mask(String.join("", texts))))
            return Collections.nCopies(packets.size(), HIDDEN);
        return masked.stream().map(Payloads::escape).toList();
    }

    private static String escape(String text) {
        String escaped = text.chars()
                .limit(MAX_CHARS + 1)
                .mapToObj(it -> it >= ' ' && it <= '~' ? Character.toString(it) : "\\%02x".formatted(it))
                .collect(Collectors.joining());
        return StringUtils.abbreviate(escaped, "…", MAX_CHARS);
    }
}
