package driver.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import driver.AnyClient;
import driver.Place;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import kit.Case;
import kit.text.ConfigNode;

/**
 * {@code kind: custom}: a server with its own operations, and a model or an invariant (docs/reference/own-model.md).
 */
public final class YamlCustom extends YamlServer {
    private static final Set<String> PROTOCOL_OPERATIONS = Set.of("hello", "open", "close", "status", "restored");
    private static final int MAX_WRITES = 100_000;

    private final List<DeclaredOperation> operations = new ArrayList<>();
    private final Map<String, ConfigNode> actions = new LinkedHashMap<>();
    private final OptionalInt writesPerObject;
    private final boolean singleObject;

    /** A client of the client program. */
    public interface Connection extends AnyClient {
        /** Returns the fields of the reply, without those of the protocol. */
        JsonNode perform(String operation, String object, ObjectNode arguments) throws Exception;
    }

    YamlCustom(DriverFile file) throws IOException {
        super(file, List.of(), "leader", "join", "compact", "transfer-leader");
        if (!file.has("operations")) throw new IOException("the key operations is missing");
        if (!file.has("model") && !file.has("invariant"))
            throw new IOException("it needs the key model or invariant, which starts the program that checks results");
        if (has("transfer-leader") && !hasLeader())
            throw file.node("features").wrong("needs leader for transfer-leader");
        readOperations(file.node("operations"));
        if (file.has("actions")) readActions(file.node("actions"));
        singleObject = file.has("single-object") && file.node("single-object").flag();
        ConfigNode limit = file.node("writes-per-object");
        if (limit != null && singleObject) throw limit.wrong("cannot be combined with single-object");
        writesPerObject =
                limit == null ? OptionalInt.empty() : OptionalInt.of(DriverValues.number(limit, 1, MAX_WRITES));
    }

    private void readOperations(ConfigNode all) throws IOException {
        var counter = new AtomicLong();
        for (ConfigNode entry : DriverValues.children(all)) {
            if (isTaken(entry.key())) throw entry.wrong("is an operation of the protocol; choose another name");
            operations.add(new DeclaredOperation(entry, counter));
        }
        if (operations.stream().noneMatch(it -> it.writes && it.weight > 0))
            throw all.wrong("needs one with writes: true and a weight above 0");
        if (finalOperations().isEmpty()) throw all.wrong("needs one with writes: false, or one with final: true");
    }

    private void readActions(ConfigNode all) throws IOException {
        for (ConfigNode entry : all.isList() ? all.list() : List.of(all)) {
            if (isTaken(entry.text())) throw entry.wrong("'" + entry.text() + "' is the name of an operation");
            actions.put(entry.text(), entry);
        }
    }

    private boolean isTaken(String name) {
        return PROTOCOL_OPERATIONS.contains(name)
                || has(name)
                || operations.stream().anyMatch(it -> it.name.equals(name));
    }

    public List<DeclaredOperation> operations() {
        return List.copyOf(operations);
    }

    /** Those that are marked as final, or else all reads. */
    public List<DeclaredOperation> finalOperations() {
        boolean marked = operations.stream().anyMatch(it -> it.isFinal);
        return operations.stream()
                .filter(it -> marked ? it.isFinal : !it.writes)
                .toList();
    }

    /** The names of its own actions, each with its place in the file. */
    public Map<String, ConfigNode> actions() {
        return Collections.unmodifiableMap(actions);
    }

    public void act(String action, Place node, int leader) throws Exception {
        new ProgramClient(this, node).call(action, hasLeader() ? Map.of("leader", leader) : Map.of());
    }

    public boolean hasLeader() {
        return has("leader");
    }

    public boolean isSingleObject() {
        return singleObject;
    }

    public OptionalInt writesPerObject() {
        return writesPerObject;
    }

    /** Starts the program of the key {@code model} or {@code invariant}, if there is one. It ends with the case. */
    public Optional<CheckerProgram> startChecker(Case c, String key) {
        if (!file.has(key)) return Optional.empty();
        String name = "the " + key + " '" + String.join(" ", file.command(key)) + "'";
        return Optional.of(c.closeAtEnd(new CheckerProgram(
                c, name, programCommand(c, key), c.workspace().privateFile(key + ".log"))));
    }

    @Override
    public Connection connect(Place node) throws Exception {
        return ProgramClient.open(new CustomClient(node), Map.of());
    }

    private final class CustomClient extends ProgramClient implements Connection {
        CustomClient(Place node) {
            super(YamlCustom.this, node);
        }

        @Override
        public JsonNode perform(String operation, String object, ObjectNode arguments) throws Exception {
            Map<String, Object> fields = new LinkedHashMap<>(Map.of("object", object));
            arguments.properties().forEach(argument -> fields.put(argument.getKey(), argument.getValue()));
            return ((ObjectNode) call(operation, fields).json()).remove(List.of("id", "outcome"));
        }
    }
}
