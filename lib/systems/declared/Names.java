package systems.declared;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import driver.yaml.Template;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import kit.text.ConfigNode;
import org.apache.commons.lang3.StringUtils;
import systems.Helper;

/** The placeholders of a system, by the kind of text in which they may stand. */
final class Names {
    static final String VALUE = "value";
    static final String VALUE_LENGTH = "value.length";
    static final String EACH = "each";

    private static final Set<String> RESERVED = Set.of("id", "name", "data", VALUE, EACH);

    /** What a placeholder stands for. An address has the nodes that a request to it may go to. */
    record Meaning(Function<View, String> value, List<Member> nodes) {
        Meaning(Function<View, String> value) {
            this(value, List.of());
        }
    }

    private final Map<String, Meaning> global = new LinkedHashMap<>();

    Names(List<ServiceEntry> services, Map<String, List<String>> settings, Path folder) throws IOException {
        global.put("here", new Meaning(_ -> folder.toString()));
        global.put("scratch", new Meaning(view -> view.cluster().scratch.toString()));
        for (var setting : settings.entrySet())
            define(Map.of(setting.getKey(), new Meaning(view -> view.cluster().setting(setting.getKey()))));
        for (ServiceEntry service : services) {
            define(ofNode(service.name, service, view -> view.nodeOf(service), service.nodes));
            define(memberLists(service.name + ".", service));
            if (service.nodes.size() > 1)
                for (Member node : service.nodes) define(ofNode(node.name(), service, _ -> node, List.of(node)));
        }
        for (ServiceEntry service : services)
            for (String own : Iterables.concat(service.ports.keySet(), service.memberLists.keySet()))
                if (isTaken(own) && !own.equals(service.name))
                    throw service.place.wrong(
                            "has a port or member list '" + own + "', but {" + own + "} has another meaning");
    }

    boolean isTaken(String name) {
        return RESERVED.contains(name) || global.containsKey(name);
    }

    private void define(Map<String, Meaning> more) throws IOException {
        for (String name : more.keySet())
            if (isTaken(name))
                throw new IOException("{" + name + "} has two meanings; rename the service, port or setting");
        global.putAll(more);
    }

    private static Map<String, Meaning> ofNode(
            String prefix, ServiceEntry service, Function<View, Member> node, List<Member> nodes) {
        Map<String, Meaning> all = new LinkedHashMap<>();
        for (String port : service.ports.keySet()) {
            Function<View, String> address = view -> view.address(node.apply(view), port);
            if (all.isEmpty()) addAddress(all, prefix, address, nodes);
            addAddress(all, prefix + "." + port, address, nodes);
        }
        if (service.bundled.isEmpty()) {
            all.put(
                    prefix + ".data",
                    new Meaning(view -> view.cluster().folder(node.apply(view)).toString()));
            return all;
        }
        Function<View, Helper> server = view -> view.cluster().bundled(service);
        Function<View, String> address = all.get(prefix).value();
        all.put(prefix + ".url", new Meaning(view -> server.apply(view).url(address.apply(view)), nodes));
        if (service.bundled.get().equals("s3"))
            all.put(
                    prefix + ".bucket",
                    new Meaning(server.andThen(it -> StringUtils.substringAfterLast(it.url(), "/"))));
        all.put(prefix + ".user", new Meaning(server.andThen(Helper::user)));
        all.put(prefix + ".password", new Meaning(server.andThen(Helper::password)));
        return all;
    }

    private static void addAddress(
            Map<String, Meaning> all, String name, Function<View, String> address, List<Member> nodes) {
        all.put(name, new Meaning(address, nodes));
        all.put(name + ".host", new Meaning(address.andThen(it -> StringUtils.substringBeforeLast(it, ":")), nodes));
        all.put(name + ".port", new Meaning(address.andThen(it -> StringUtils.substringAfterLast(it, ":")), nodes));
    }

    private Map<String, Meaning> memberLists(String prefix, ServiceEntry service) {
        Map<String, Meaning> all = new LinkedHashMap<>();
        service.memberLists.forEach((name, each) -> all.put(
                prefix + name,
                new Meaning(view -> service.nodes.stream()
                        .map(node -> view.about(node).fill(each, inMemberList(service)))
                        .collect(Collectors.joining(each.endsWith("\n") ? "" : ",")))));
        return all;
    }

    /** Those of an entry of {@code members}, which cannot name another list. */
    Map<String, Meaning> inMemberList(ServiceEntry service) {
        Map<String, Meaning> all = new LinkedHashMap<>();
        all.put("id", new Meaning(view -> String.valueOf(view.subject().number())));
        all.put("name", new Meaning(view -> view.subject().name()));
        all.put(
                "data",
                new Meaning(view -> view.cluster().folder(view.subject()).toString()));
        for (String port : service.ports.keySet())
            addAddress(all, port, view -> view.address(view.subject(), port), service.nodes);
        global.forEach((name, meaning) -> {
            if (!name.contains(".") || !meaning.nodes().isEmpty()) all.putIfAbsent(name, meaning);
        });
        return all;
    }

    /** Those of a service's commands, variables, files and readiness. */
    Map<String, Meaning> inService(ServiceEntry service) {
        Map<String, Meaning> all = inMemberList(service);
        all.putAll(memberLists("", service));
        global.forEach(all::putIfAbsent);
        return all;
    }

    /** Those of a request. It also has {@code {each}}, with what all of these services have in common. */
    Map<String, Meaning> inRequest(List<ServiceEntry> each) {
        Map<String, Meaning> all = new LinkedHashMap<>(global);
        Map<ServiceEntry, Map<String, Meaning>> byService =
                Maps.toMap(each, service -> ofNode(EACH, service, View::subject, List.of()));
        for (Map<String, Meaning> ofService : byService.values())
            for (String name : ofService.keySet())
                if (byService.values().stream().allMatch(other -> other.containsKey(name)))
                    all.put(
                            name,
                            new Meaning(view -> view.valueOf(
                                    name, byService.get(view.subject().service()))));
        return all;
    }

    static void validate(ConfigNode where, String text, Set<String> known) throws IOException {
        for (String name : Template.namesIn(text)) {
            if (name.startsWith(Template.SECRET) || known.contains(name)) continue;
            String stem = StringUtils.substringBefore(name, ".");
            boolean isPart = known.stream().anyMatch(it -> it.startsWith(stem + "."));
            List<String> offered = known.stream()
                    .filter(it -> isPart ? it.startsWith(stem + ".") : !it.contains("."))
                    .toList();
            throw where.wrong("has the unknown placeholder {" + name + "}; known here: " + String.join(", ", offered)
                    + ". For literal braces, write {{" + name + "}}");
        }
    }
}
