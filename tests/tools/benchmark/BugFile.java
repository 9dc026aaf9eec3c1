package benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import kit.Releases;
import kit.UsageError;
import kit.text.ConfigNode;

/** Reads and validates the benchmark's data file. */
final class BugFile {
    private static final String NAME = "\\w[\\w.-]*";

    /** A YAML mapping without unknown keys. */
    private record Fields(ConfigNode node, Map<String, ConfigNode> members) {
        static Fields of(ConfigNode node, String... keys) throws IOException {
            return new Fields(node, node.members(new LinkedHashSet<>(List.of(keys))));
        }

        boolean has(String key) {
            return members.containsKey(key);
        }

        ConfigNode get(String key) throws IOException {
            if (!has(key)) throw node.wrong("lacks the key " + key);
            return members.get(key);
        }

        String text(String key) throws IOException {
            String text = get(key).text();
            if (text.isBlank()) throw get(key).wrong("is empty");
            return text;
        }

        String optional(String key) throws IOException {
            return has(key) ? text(key) : "";
        }

        String matching(String key, String form, String expected) throws IOException {
            if (!text(key).matches(form)) throw get(key).wrong("is '" + text(key) + "', expected " + expected);
            return text(key);
        }

        <T> T parsed(String key, Function<String, T> parser) throws IOException {
            try {
                return parser.apply(text(key));
            } catch (IllegalArgumentException e) {
                throw get(key).wrong("is invalid: " + e.getMessage());
            }
        }

        Pattern patternOrAny(String key) throws IOException {
            return has(key) ? parsed(key, Pattern::compile) : Pattern.compile("");
        }
    }

    private BugFile() {}

    static List<Bug> read(Path file) {
        if (!Files.isRegularFile(file)) throw new UsageError(file + ": no such file");
        try {
            Fields top = Fields.of(ConfigNode.readYaml(file), "products", "bugs");
            Map<String, Release.Product> products = new LinkedHashMap<>();
            for (ConfigNode node : namedEntries(top.get("products"))) products.put(node.key(), product(node));
            List<Bug> bugs = new ArrayList<>();
            for (ConfigNode node : namedEntries(top.get("bugs"))) bugs.add(bug(node, products));
            return bugs;
        } catch (IOException e) {
            throw new UsageError(file + ": " + e.getMessage());
        }
    }

    private static Collection<ConfigNode> namedEntries(ConfigNode group) throws IOException {
        Collection<ConfigNode> entries = group.members(group.keys()).values();
        if (entries.isEmpty()) throw group.wrong("is empty");
        for (ConfigNode entry : entries)
            if (!entry.key().matches(NAME)) throw entry.wrong("is not a name of letters, digits, dots and hyphens");
        return entries;
    }

    private static Release.Product product(ConfigNode node) throws IOException {
        Fields fields = Fields.of(node, "case", "target", "driver", "program", "subset");
        if (fields.has("target") == fields.has("driver")) throw node.wrong("needs either a target or a driver");
        if (fields.has("driver") && !fields.has("program"))
            throw node.wrong("needs a program, since a driver alone selects no release");
        return new Release.Product(
                node.key(),
                fields.matching("case", "\\d{3}", "the number of a hunt, such as 248"),
                fields.optional("target"),
                fields.optional("driver"),
                fields.optional("program"),
                fields.has("subset") && fields.get("subset").flag());
    }

    private static Bug bug(ConfigNode node, Map<String, Release.Product> products) throws IOException {
        Fields fields = Fields.of(
                node, "product", "summary", "affected", "also", "control", "report", "unconfirmed", "needs", "symptom");
        Release.Product product = products.get(fields.text("product"));
        if (product == null) throw fields.get("product").wrong("is not one of " + products.keySet());
        // only people read these two, but no entry may lack them
        fields.text("summary");
        fields.matching("report", "https?://\\S+|no report found", "a URL or 'no report found'");
        var bug = new Bug(
                node.key(),
                release(product, fields, "affected"),
                fields.has("also") ? Optional.of(fields.parsed("also", Releases::of)) : Optional.empty(),
                fields.has("control") ? Optional.of(release(product, fields, "control")) : Optional.empty(),
                !fields.has("unconfirmed"),
                symptom(fields.get("symptom")));
        if (bug.control().filter(bug::isIn).isPresent())
            throw fields.get("control").wrong("is a release that has the bug");
        return bug;
    }

    private static Release release(Release.Product product, Fields fields, String key) throws IOException {
        return new Release(product, fields.matching(key, "\\d+\\.\\d[\\w.-]*", "a release such as 3.5.1"));
    }

    private static Bug.Symptom symptom(ConfigNode node) throws IOException {
        Fields fields = Fields.of(node, "check", "text", "steps", "nodes");
        return new Bug.Symptom(
                fields.parsed("check", Pattern::compile),
                fields.patternOrAny("text"),
                fields.patternOrAny("steps"),
                fields.has("nodes") ? OptionalLong.of(fields.get("nodes").number()) : OptionalLong.empty());
    }
}
