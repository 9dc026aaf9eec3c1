package http;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import kit.Unchecked;

/** Percent-encoding of object paths and query values. */
public final class Percent {
    private Percent() {}

    /** Encodes each component and keeps the slashes as they are, doubled ones too. */
    public static String path(String path) {
        return Arrays.stream(path.split("/", -1)).map(Percent::query).collect(Collectors.joining("/"));
    }

    /** Without its escapes; a text that has broken ones stays as it is. */
    public static String plain(String text) {
        return Unchecked.orElse(text, IllegalArgumentException.class,
            () -> URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    /** Encodes a query value; a space becomes %20. */
    public static String query(String value) { return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A"); }

    /** A query string with its question mark, or empty. @param pairs names and values in turn */
    public static String queryOf(String... pairs) {
        var text = new StringJoiner("&", "?", "").setEmptyValue("");
        for (int i = 0; i + 1 < pairs.length; i += 2) text.add(query(pairs[i]) + "=" + query(pairs[i + 1]));
        return text.toString();
    }
}
