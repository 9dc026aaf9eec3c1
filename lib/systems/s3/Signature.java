package systems.s3;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kit.Digests;
import okio.ByteString;

/** AWS Signature Version 4, for requests that no SDK would send. */
record Signature(S3Bucket server) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /**
     * The headers to send: those that are given, and what the signature adds. All are signed.
     *
     * @param path  and query as they are sent, escapes included
     * @param given with the host and x-amz-content-sha256
     */
    Map<String, String> sign(String method, String path, String query, Map<String, String> given, Instant at) {
        String time = TIME.format(at);
        Map<String, String> headers = new TreeMap<>();
        given.forEach((name, value) ->
                headers.put(name.toLowerCase(Locale.ROOT), value.strip().replaceAll(" +", " ")));
        headers.put("x-amz-date", time);
        if (!server.sessionToken().isEmpty()) headers.put("x-amz-security-token", server.sessionToken());
        String names = String.join(";", headers.keySet());
        String lines = headers.entrySet().stream()
                .map(h -> h.getKey() + ":" + h.getValue() + "\n")
                .collect(Collectors.joining());
        String canonical =
                String.join("\n", method, path, canonical(query), lines, names, headers.get("x-amz-content-sha256"));
        String scope = time.substring(0, 8) + "/" + server.region() + "/s3/aws4_request";
        String text = String.join(
                "\n", "AWS4-HMAC-SHA256", time, scope, Digests.sha256(canonical.getBytes(StandardCharsets.UTF_8)));
        byte[] key = ("AWS4" + server.secretAccessKey()).getBytes(StandardCharsets.UTF_8);
        for (String part : scope.split("/")) key = hmac(key, part);
        headers.put(
                "authorization",
                "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(
                                server.accessKeyId(),
                                scope,
                                names,
                                HexFormat.of().formatHex(hmac(key, text))));
        return headers;
    }

    private static String canonical(String query) {
        if (query.isEmpty()) return "";
        return Arrays.stream(query.split("&"))
                .map(word -> word.contains("=") ? word : word + "=")
                .sorted()
                .collect(Collectors.joining("&"));
    }

    private static byte[] hmac(byte[] key, String text) {
        return ByteString.encodeUtf8(text).hmacSha256(ByteString.of(key)).toByteArray();
    }
}
