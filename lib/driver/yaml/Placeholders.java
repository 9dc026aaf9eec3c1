package driver.yaml;

import driver.Place;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Options;
import kit.text.ConfigNode;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/**
 * Fills in {@code {id}}, {@code {client.port}} and the like.
 *
 * @param node whose text it is
 * @param id the node that the placeholders describe: another one within a list of members
 */
record Placeholders(DriverFile file, Place node, int id, List<Integer> members) {
    /** Doubled braces stand for single ones, and ${NAME} belongs to a shell. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(\\{[\\w.:-]+})}|(?<!\\$)\\{([A-Za-z][\\w.-]*|secret:\\w+)}");

    private static final String SECRET = "secret:";

    Placeholders(DriverFile file, Place node, List<Integer> members) {
        this(file, node, node.id(), members);
    }

    private static List<String> names(DriverFile file, boolean withMembers) {
        List<String> names = new ArrayList<>(List.of("id", "data", "here"));
        Stream.concat(file.ports.stream(), file.peerPorts.stream())
                .forEach(port -> names.addAll(List.of(port, port + ".host", port + ".port")));
        names.addAll(file.settings.keySet());
        if (withMembers) names.addAll(file.map("members").keySet());
        return names;
    }

    static void requireDistinctNames(DriverFile file) throws IOException {
        Set<String> seen = new HashSet<>();
        for (String name : names(file, true))
            if (!seen.add(name))
                throw new IOException("{" + name + "} has two meanings; rename the port, setting or member list");
    }

    static void validate(DriverFile file, ConfigNode where, String text, boolean withMembers) throws IOException {
        List<String> known = names(file, withMembers);
        for (Matcher found = PLACEHOLDER.matcher(text); found.find(); ) {
            String name = found.group(2);
            if (name != null && !name.startsWith(SECRET) && !known.contains(name))
                throw where.wrong("has the unknown placeholder {" + name + "}; known: " + String.join(", ", known));
        }
    }

    /** Masks the secrets that a text names. The client inherits them, also where no node is started. */
    static void keepSecrets(String text) {
        PLACEHOLDER
                .matcher(text)
                .results()
                .map(found -> found.group(2))
                .filter(name -> name != null && name.startsWith(SECRET))
                .map(name -> name.substring(SECRET.length()))
                .filter(variable -> StringUtils.isNotBlank(System.getenv(variable)))
                .forEach(variable -> Secrets.declare(variable, System.getenv(variable)));
    }

    /** The client belongs to no node, so it gets only the driver's folder and secrets. Other braces stay. */
    static String fillForClient(DriverFile file, String word) {
        return PLACEHOLDER
                .matcher(word)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(2)) {
                            case "here" -> file.path.getParent().toString();
                            case String name
                            when name.startsWith(SECRET) -> new Options().secret(name.substring(SECRET.length()));
                            case null, default -> found.group();
                        }));
    }

    String fill(String text) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(found.group(1) != null ? found.group(1) : value(found.group(2))));
    }

    private String value(String name) {
        if (name.startsWith(SECRET)) return node.secret(name.substring(SECRET.length()));
        if (file.settings.containsKey(name))
            return node.choose(name, file.settings.get(name).toArray(String[]::new));
        if (file.map("members").containsKey(name))
            return list(file.map("members").get(name));
        if (file.peerPorts.contains(name)) return node.peer(id, name);
        if (file.ports.contains(name)) return described().at(name);
        return switch (name) {
            case "id" -> String.valueOf(id);
            case "data" -> described().folder().toString();
            case "here" -> file.path.getParent().toString();
            default -> {
                String address = value(StringUtils.substringBeforeLast(name, "."));
                yield name.endsWith(".port")
                        ? StringUtils.substringAfterLast(address, ":")
                        : StringUtils.substringBeforeLast(address, ":");
            }
        };
    }

    private String list(String each) {
        return members.stream()
                .map(member -> new Placeholders(file, node, member, members).fill(each))
                .collect(Collectors.joining(each.endsWith("\n") ? "" : ","));
    }

    private Place described() {
        return id == node.id() ? node : node.member(id);
    }
}
