package systems.declared;

import driver.yaml.DriverValues;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.text.ConfigNode;

/** A group of keys in the file. One without a value counts as absent. */
final class Keys {
    private static final int MAX_SECONDS = 86_400;

    private final ConfigNode group;
    private final Map<String, ConfigNode> present;

    Keys(ConfigNode group, List<String> known) throws IOException {
        this.group = group;
        present = group.members(new LinkedHashSet<>(known));
        present.values().removeIf(ConfigNode::isNone);
    }

    boolean has(String key) {
        return present.containsKey(key);
    }

    /** Null if it is absent. */
    ConfigNode node(String key) {
        return present.get(key);
    }

    ConfigNode required(String key) throws IOException {
        if (!has(key)) throw group.wrong("needs the key " + key);
        return node(key);
    }

    boolean flag(String key) throws IOException {
        return has(key) && node(key).flag();
    }

    Optional<Duration> seconds(String key) throws IOException {
        if (!has(key)) return Optional.empty();
        return Optional.of(Duration.ofSeconds(DriverValues.number(node(key), 1, MAX_SECONDS)));
    }

    List<ConfigNode> children(String key) throws IOException {
        return DriverValues.children(node(key));
    }

    /** For a key that takes one value or a list of them. */
    List<ConfigNode> entries(String key) throws IOException {
        if (!has(key)) return List.of();
        return node(key).isList() ? node(key).list() : List.of(node(key));
    }

    Map<String, String> texts(String key) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        for (ConfigNode entry : children(key)) texts.put(entry.key(), entry.text());
        return texts;
    }

    void refuse(String key, String reason) throws IOException {
        if (has(key)) throw node(key).wrong(reason);
    }
}
