package driver.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import kit.text.ConfigNode;
import kit.text.Json;

/** An entry under {@code operations} of a YAML driver. */
public final class DeclaredOperation {
    private static final Set<String> KEYS = new TreeSet<>(Set.of("writes", "weight", "args", "set-up", "final"));
    private static final Set<String> REQUEST_FIELDS =
            Set.of("id", "op", "node", "address", "addresses", "client", "timeout_ms", "object");
    private static final int MAX_WEIGHT = 1000;
    private static final int MAX_FINAL_READS = 32;

    public final String name;
    public final boolean writes;
    public final int weight;
    public final boolean isSetUp;
    final boolean isFinal;
    private final Map<String, Argument> arguments = new LinkedHashMap<>();

    DeclaredOperation(ConfigNode node, AtomicLong counter) throws IOException {
        name = node.key();
        Map<String, ConfigNode> keys = node.members(KEYS);
        isSetUp = keys.containsKey("set-up") && keys.get("set-up").flag();
        isFinal = keys.containsKey("final") && keys.get("final").flag();
        if (!isSetUp && !keys.containsKey("writes")) throw node.wrong("needs writes: true or writes: false");
        writes = !keys.containsKey("writes") || keys.get("writes").flag();
        int defaultWeight = isSetUp ? 0 : 1;
        weight = keys.containsKey("weight") ? DriverValues.number(keys.get("weight"), 0, MAX_WEIGHT) : defaultWeight;
        if (weight == 0 && !isSetUp && !isFinal) throw node.wrong("is never sent: it needs a weight, set-up or final");
        for (ConfigNode argument : DriverValues.children(keys.get("args"))) {
            if (REQUEST_FIELDS.contains(argument.key()))
                throw argument.wrong("is a field of every request; choose another name");
            arguments.put(argument.key(), Argument.read(argument, counter));
        }
    }

    public ObjectNode drawArguments(RandomGenerator random) {
        ObjectNode drawn = Json.MAPPER.createObjectNode();
        arguments.forEach((key, argument) -> drawn.set(key, argument.draw(random)));
        return drawn;
    }

    /** A final read is made with each combination of its arguments, up to a limit. A write is made once. */
    public List<ObjectNode> finalArguments(RandomGenerator random) {
        if (writes) return List.of(drawArguments(random));
        List<ObjectNode> combinations = List.of(Json.MAPPER.createObjectNode());
        for (var argument : arguments.entrySet())
            combinations = combinations.stream()
                    .flatMap(others -> argument.getValue()
                            .all()
                            .map(value -> others.deepCopy().<ObjectNode>set(argument.getKey(), value)))
                    .limit(MAX_FINAL_READS)
                    .toList();
        return combinations;
    }
}
