package systems.declared;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import driver.yaml.DriverValues;
import driver.yaml.Template;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import kit.text.ConfigNode;
import workload.Connector;

/** Reads the requests of a file in their order, since later ones may use what earlier ones have saved. */
final class RequestReader {
    static final List<String> KEYS =
            List.of("http", "headers", "body", "sql", "url", "tcp", "send", "run", "expect", "timeout-seconds");

    private static final Map<String, List<String>> KEYS_OF_TRANSPORT = ImmutableMap.of(
            "http", List.of("headers", "body"), "sql", List.of("url"), "tcp", List.of("send"), "run", List.of());
    private static final Duration USUAL_TIMEOUT = Connector.DEFAULT_TIMEOUT;
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

    private final Names names;
    private final List<ServiceEntry> services;
    private final Set<String> saved = new LinkedHashSet<>();
    /** That of the last SQL request, or else of the bundled PostgreSQL. */
    private Optional<String> url;

    RequestReader(Names names, List<ServiceEntry> services) {
        this.names = names;
        this.services = services;
        url = services.stream()
                .filter(service -> service.bundled.equals(Optional.of("postgres")))
                .findFirst()
                .map(service -> "{%1$s.url}?user={%1$s.user}&password={%1$s.password}".formatted(service.name));
    }

    static Keys keysOf(ConfigNode entry, String... further) throws IOException {
        if (entry.value() instanceof String)
            throw entry.wrong(
                    "must be a request, such as {http: \"GET http://{api}/items\"} or {run: \"./client get\"}");
        return new Keys(entry, Stream.concat(KEYS.stream(), Stream.of(further)).toList());
    }

    /** A plain URL is short for a GET. */
    Request readiness(ServiceEntry service) throws IOException {
        ConfigNode entry = service.keys.node("ready");
        Map<String, Names.Meaning> scope = names.inService(service);
        if (!(entry.value() instanceof String text)) {
            Optional<String> forOthers = url; // it may name the service's own ports
            Request request = read(entry, keysOf(entry), scope, Set.of(), USUAL_TIMEOUT);
            url = forOthers;
            return request;
        }
        Names.validate(entry, text, scope.keySet());
        var transport = new HttpTransport(entry, null);
        return new Request("ready", entry, transport, scope, service.nodes, Optional.empty(), USUAL_TIMEOUT, Map.of());
    }

    Request setUp(ConfigNode entry) throws IOException {
        Keys keys = keysOf(entry, "save", Names.EACH);
        Request request = read(entry, keys, saved, LONG_TIMEOUT);
        for (ConfigNode field : keys.children("save")) {
            if (names.isTaken(field.key()) || !field.key().matches("[A-Za-z][\\w-]*"))
                throw field.wrong("cannot be the name of a saved value; choose another word");
            if (!field.text().matches("(?s)|/.*")) throw field.wrong("must be a JSON pointer, such as /id");
            saved.add(field.key());
        }
        return request;
    }

    /** A check or an action. */
    Request plain(ConfigNode entry) throws IOException {
        return read(entry, keysOf(entry, Names.EACH), saved, LONG_TIMEOUT);
    }

    /** A write, a delete or a read. */
    Request withValue(ConfigNode entry, Keys keys) throws IOException {
        Duration timeout = entry.key().equals("read") ? LONG_TIMEOUT : USUAL_TIMEOUT;
        return read(entry, keys, Sets.union(saved, Set.of(Names.VALUE, Names.VALUE_LENGTH)), timeout);
    }

    /** For a text outside the requests, which has the placeholders of one. */
    void validate(ConfigNode where, String text) throws IOException {
        Names.validate(where, text, names.inRequest(List.of()).keySet());
    }

    private List<ServiceEntry> eachOf(Keys keys) throws IOException {
        List<ServiceEntry> each = new ArrayList<>();
        for (ConfigNode name : keys.entries(Names.EACH)) {
            String text = name.text();
            each.add(services.stream()
                    .filter(service -> service.name.equals(text))
                    .findFirst()
                    .orElseThrow(() -> name.wrong("must name a service: "
                            + services.stream().map(service -> service.name).toList())));
        }
        return each.stream().distinct().toList();
    }

    private Request read(ConfigNode entry, Keys keys, Set<String> data, Duration timeout) throws IOException {
        return read(entry, keys, names.inRequest(eachOf(keys)), data, timeout);
    }

    private Request read(
            ConfigNode entry, Keys keys, Map<String, Names.Meaning> scope, Set<String> data, Duration timeout)
            throws IOException {
        Transport transport = transportOf(entry, keys);
        for (String text : transport.templates()) Names.validate(entry, text, Sets.union(scope.keySet(), data));
        return new Request(
                entry.key().replaceFirst("^an entry of ", ""),
                entry,
                transport,
                scope,
                nodesOf(transport, scope, keys),
                keys.has("expect") ? Optional.of(patternOf(keys.node("expect"))) : Optional.empty(),
                keys.seconds("timeout-seconds").orElse(timeout),
                keys.texts("save"));
    }

    /** Those of {@code each}, or else of the first address that it names. */
    private List<Member> nodesOf(Transport transport, Map<String, Names.Meaning> scope, Keys keys) throws IOException {
        List<String> used = transport.templates().stream()
                .flatMap(text -> Template.namesIn(text).stream())
                .toList();
        if (keys.has(Names.EACH) && used.stream().noneMatch(name -> name.matches(Names.EACH + "(\\..*)?")))
            throw keys.node(Names.EACH).wrong("needs {each} in the request, as the address of each node");
        if (keys.has(Names.EACH))
            return eachOf(keys).stream()
                    .flatMap(service -> service.nodes.stream())
                    .toList();
        return used.stream()
                .filter(scope::containsKey)
                .map(name -> scope.get(name).nodes())
                .filter(nodes -> !nodes.isEmpty())
                .findFirst()
                .orElse(List.of(services.getFirst().nodes.getFirst()));
    }

    private Transport transportOf(ConfigNode entry, Keys keys) throws IOException {
        List<String> given =
                KEYS_OF_TRANSPORT.keySet().stream().filter(keys::has).toList();
        if (given.size() != 1) throw entry.wrong("needs exactly one of " + KEYS_OF_TRANSPORT.keySet());
        for (var other : KEYS_OF_TRANSPORT.entrySet())
            if (!given.contains(other.getKey()))
                for (String key : other.getValue()) keys.refuse(key, "goes only with " + other.getKey());
        ConfigNode main = keys.node(given.getFirst());
        requireQuotedPlaceholders(main);
        return switch (given.getFirst()) {
            case "http" -> new HttpTransport(main, keys);
            case "sql" -> new SqlTransport(urlOf(keys), main.text());
            case "tcp" -> {
                if (!keys.has("expect") && !entry.key().equals("read"))
                    throw entry.wrong("needs expect, since TCP has no status");
                yield new TcpTransport(main.text(), keys.required("send").text());
            }
            default -> new ShellTransport(main.text());
        };
    }

    private String urlOf(Keys keys) throws IOException {
        if (!keys.has("url") && url.isPresent()) return url.get();
        ConfigNode given = keys.required("url");
        if (!given.text().matches("jdbc:(postgresql|mariadb):.*"))
            throw given.wrong("must begin with jdbc:postgresql: or jdbc:mariadb:; the latter also serves MySQL");
        url = Optional.of(given.text());
        return given.text();
    }

    /** YAML reads {value} without quotes as a group with one empty key. */
    static void requireQuotedPlaceholders(ConfigNode node) throws IOException {
        if (node.isNone() || node.value() instanceof String) return;
        List<ConfigNode> parts = node.isList() ? node.list() : DriverValues.children(node);
        if (!node.isList() && parts.size() == 1 && parts.getFirst().isNone())
            throw node.wrong("needs quotes around its placeholder: \"{"
                    + parts.getFirst().key() + "}\"");
        for (ConfigNode part : parts) requireQuotedPlaceholders(part);
    }

    private static Pattern patternOf(ConfigNode expect) throws IOException {
        try {
            return Pattern.compile(expect.text(), Pattern.MULTILINE);
        } catch (PatternSyntaxException e) {
            throw expect.wrong("is no regular expression: " + e.getDescription());
        }
    }
}
