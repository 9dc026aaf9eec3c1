package http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import kit.Unchecked;
import kit.text.Json;
import kit.verdict.RequestOutcome;

/** One HTTP answer, read whole. */
public record Reply(String asked, int status, HttpHeaders headers, byte[] body, long tookMs)
    implements RequestOutcome.Source {
    private static final int SHOWN_CHARS = 300;

    /** The same exchange with another answer. */
    Reply with(int otherStatus, HttpHeaders otherHeaders, byte[] otherBody) { return new Reply(asked, otherStatus, otherHeaders, otherBody, tookMs); }

    /** How an exchange tells the headers by which another answer is right: ranges and conditions. @param headers names and values in turn */
    public static String deciding(List<String> headers) {
        var told = new StringJoiner(", ", " [", "]").setEmptyValue("");
        for (int i = 0; i + 1 < headers.size(); i += 2)
            if (headers.get(i).matches("(?i)range|if-.*")) told.add(headers.get(i) + ": " + headers.get(i + 1));
        return told.toString();
    }

    /** True for the one status, false for the other. Any third one, such as 503, leaves open whether the request took effect. */
    public boolean either(int yes, int no) {
        if (status != yes && status != no) throw new IllegalStateException(this + ": neither " + yes + " nor " + no);
        return status == yes;
    }

    @Override public RequestOutcome requestOutcome() { return RequestOutcome.ofStatus(status); }

    /** First value of a header, or empty; names are case-insensitive. */
    public String header(String name) { return headers.firstValue(name).orElse(""); }

    public Optional<String> findHeader(String name) { return headers.firstValue(name); }

    public String text() { return new String(body, StandardCharsets.UTF_8); }

    /** The body as JSON; a missing node when it is none, so that a check on it fails rather than the case. */
    public JsonNode json() { return Unchecked.orElse(MissingNode.getInstance(), () -> Json.MAPPER.readTree(body)); }

    /** A number of the JSON body by field name, or -1 where there is none. */
    public long number(String field) { return json().path(field).asLong(-1); }

    /** A text of the JSON body by field name, or empty where there is none. */
    public String text(String field) { return json().path(field).asText(""); }

    /** The ETag header without its quotes. */
    public String etag() { return header("etag").replaceAll("^\"|\"$", ""); }

    @Override public String toString() {
        // only the beginning is decoded: a body may have megabytes, and each answer is logged
        String start = new String(body, 0, Math.min(body.length, 4 * SHOWN_CHARS), StandardCharsets.UTF_8);
        start = start.substring(0, Math.min(start.length(), SHOWN_CHARS));
        String shown = body.length == 0 ? "" : printable(start) ? " " + start : " (" + body.length + " bytes)";
        if (shown.length() > SHOWN_CHARS) shown = shown.substring(0, SHOWN_CHARS) + "…";
        return asked + " -> " + status + shown.replace("\n", "\\n");
    }

    private boolean printable(String start) {
        String type = header("content-type");
        return (status >= 400 || type.contains("json") || type.contains("xml") || type.startsWith("text/"))
            && start.chars().noneMatch(ch -> ch == 0xfffd || ch < 0x20 && ch != '\n' && ch != '\t' && ch != '\r');
    }
}
