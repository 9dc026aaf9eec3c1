package systems.declared;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import http.BodyTooLarge;
import http.Http;
import http.NoAnswer;
import http.Percent;
import http.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.text.Causes;
import kit.text.ConfigNode;

/** A request by {@code http}. Success is a status of 2xx. */
final class HttpTransport implements Transport {
    private static final Pattern LINE = Pattern.compile("(?s)(?:([A-Z]+)\\s+)?(http://.+)");
    private static final Pattern UNFIT_FOR_URL = Pattern.compile("[^\\w.~:/?#\\[\\]@!$&'()*+,;=%-]+");
    private static final Set<Integer> MISTAKES = Set.of(400, 401, 403, 405, 415, 422, 501);
    private static final String CONTENT_TYPE = "content-type";
    private static final int NOT_FOUND = 404;

    private final String method;
    private final String url;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Optional<String> body;

    /** The keys are null for a plain URL. */
    HttpTransport(ConfigNode line, Keys keys) throws IOException {
        Matcher parts = LINE.matcher(line.text().strip());
        if (!parts.matches())
            throw line.wrong("must be a method and a URL, such as \"GET http://{api}/items\"; for HTTPS, run curl");
        url = parts.group(2);
        ConfigNode given = keys == null ? null : keys.node("body");
        if (given == null) body = Optional.empty();
        else body = Optional.of(given.value() instanceof String text ? text : jsonOf(given));
        method = Objects.requireNonNullElse(parts.group(1), body.isPresent() ? "POST" : "GET");
        if (keys != null) headers.putAll(keys.texts("headers"));
        if (body.filter(text -> text.matches("(?s)\\s*(\\[|\\{\\s*\").*")).isPresent())
            headers.putIfAbsent(CONTENT_TYPE, "application/json");
    }

    private static String jsonOf(ConfigNode body) throws IOException {
        RequestReader.requireQuotedPlaceholders(body);
        return body.json().toString();
    }

    @Override
    public List<String> templates() {
        return Stream.of(List.of(url), headers.values(), body.stream().toList())
                .flatMap(Collection::stream)
                .toList();
    }

    @Override
    public String describe(Call call) {
        return method + " " + call.fill(url, Percent::query)
                + body(call).map(text -> " with " + text).orElse("");
    }

    private Optional<String> body(Call call) {
        String type = headers.getOrDefault(CONTENT_TYPE, "");
        return body.map(text -> call.fill(text, value -> {
            if (type.contains("json"))
                return new String(JsonStringEncoder.getInstance().quoteAsString(value));
            return type.contains("urlencoded") ? Percent.query(value) : value;
        }));
    }

    @Override
    public Response send(Call call) {
        String whole = call.fill(url, Percent::query);
        int pathStart = "http://".length()
                + whole.substring("http://".length()).split("[/?]", 2)[0].length();
        String path = UNFIT_FOR_URL.matcher(whole.substring(pathStart)).replaceAll(it -> Percent.query(it.group()));
        Http.Request request = call.view()
                .cluster()
                .http(whole.substring(0, pathStart))
                .request(method, path.startsWith("/") ? path : "/" + path);
        headers.forEach((name, value) -> request.header(name, call.fill(value)));
        body(call).ifPresent(text -> request.body(text.getBytes(StandardCharsets.UTF_8)));
        try {
            Reply reply = request.send();
            return new Response(kindOf(reply.status()), "status " + reply.status(), reply.text());
        } catch (NoAnswer e) {
            if (e.getCause() instanceof BodyTooLarge) throw Transport.tooLarge();
            return Response.failure(Causes.told(e.getCause()));
        }
    }

    private static Response.Kind kindOf(int status) {
        if (status / 100 == 2) return Response.Kind.SUCCESS;
        if (status == NOT_FOUND) return Response.Kind.NOT_FOUND;
        return MISTAKES.contains(status) ? Response.Kind.MISTAKE : Response.Kind.FAILURE;
    }
}
