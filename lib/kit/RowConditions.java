package kit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kit.text.ConfigNode;

/**
 * The symptom and the circumstances to which a ledger row is tied. All conditions must hold, each by any of its values.
 */
public final class RowConditions {
    static final List<String> KEYS = List.of("anomaly", "key", "node", "cause", "calls", "fault", "settings");

    private final Map<String, List<KnownAnswer>> fields = new LinkedHashMap<>();
    private final Map<String, List<KnownAnswer>> settings = new LinkedHashMap<>();

    RowConditions(Map<String, ConfigNode> row) throws IOException {
        for (String key : KEYS) {
            ConfigNode node = row.get(key);
            if (node == null) continue;
            if (key.equals("settings")) readSettings(node);
            else fields.put(key, alternatives(node));
        }
    }

    private void readSettings(ConfigNode node) throws IOException {
        if (node.keys().isEmpty()) throw node.wrong(" is empty");
        for (var setting : node.members(node.keys()).entrySet())
            settings.put(setting.getKey(), alternatives(setting.getValue()));
    }

    private static List<KnownAnswer> alternatives(ConfigNode node) throws IOException {
        List<KnownAnswer> values = LedgerRows.known(node);
        if (values.isEmpty()) throw node.wrong(" is empty");
        return values;
    }

    public boolean isEmpty() {
        return fields.isEmpty() && settings.isEmpty();
    }

    boolean hold(Symptom symptom, Circumstances circumstances) {
        return allows("anomaly", symptom.anomaly())
                && allows("key", symptom.key())
                && allows("node", symptom.node())
                && allows("cause", symptom.cause())
                && allows("calls", symptom.calls())
                && (!fields.containsKey("fault")
                        || circumstances.faults().stream().anyMatch(fault -> allows("fault", fault)))
                && settings.keySet().stream()
                        .allMatch(name -> matches(
                                settings.get(name), circumstances.settings().getOrDefault(name, "")));
    }

    private boolean allows(String field, String value) {
        return !fields.containsKey(field) || matches(fields.get(field), value);
    }

    private static boolean matches(List<KnownAnswer> patterns, String value) {
        return patterns.stream().anyMatch(pattern -> pattern.is(value));
    }

    static String quoted(List<KnownAnswer> values) {
        return values.stream().map(KnownAnswer::text).collect(Collectors.joining("' or '", "'", "'"));
    }

    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        fields.forEach((name, values) -> parts.add(name + " " + quoted(values)));
        settings.forEach((name, values) -> parts.add("setting " + name + " " + quoted(values)));
        return String.join(", ", parts);
    }
}
