package kit;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Digests in the form the contracts write them. */
public final class Digests {
    private Digests() {}

    /** Lower-case hex SHA-256. */
    public static String sha256(byte[] bytes) { return HexFormat.of().formatHex(digest("SHA-256", bytes)); }

    /** As {@link #sha256}, of a text in UTF-8. */
    public static String sha256OfText(String text) { return sha256(text.getBytes(StandardCharsets.UTF_8)); }

    public static byte[] md5(byte[] bytes) { return digest("MD5", bytes); }

    private static byte[] digest(String algorithm, byte[] bytes) {
        return Unchecked.get(() -> MessageDigest.getInstance(algorithm).digest(bytes));
    }
}
