package systems.declared;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import deploy.NodeContext;
import driver.FaultModel;
import driver.yaml.DriverValues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import kit.Case;
import kit.text.ConfigNode;
import systems.Helper;

/** An entry under {@code services}. */
final class ServiceEntry {
    static final List<String> KEYS = List.of(
            "command",
            "restart-command",
            "bundled",
            "nodes",
            "ports",
            "members",
            "env",
            "files",
            "ready",
            "after",
            "restart",
            "faults",
            "starts-within-seconds",
            "stops-within-seconds",
            "refuses-root");
    static final String SETUP_COMPLETE = "setup_complete";
    static final Map<String, Function<Case, Helper>> BUNDLED = ImmutableMap.of(
            "redis", Helper::redis, "postgres", Helper::postgres, "kafka", Helper::kafka, "s3", Helper::s3);

    private static final List<String> KEYS_OF_BUNDLED = List.of("bundled", "faults");
    private static final int MAX_NODES = 9;
    private static final int MAX_PORT = 65_535;

    final String name;
    final ConfigNode place;
    final Keys keys;
    final List<Member> nodes = new ArrayList<>();
    final Optional<String> bundled;
    /** The first is that for clients. Each has its number if that is fixed. */
    final Map<String, Optional<Integer>> ports = new LinkedHashMap<>();

    final Map<String, String> memberLists;
    final Map<String, String> environment;
    final Map<String, String> files;
    final List<String> command;
    final List<String> restartCommand;
    final List<String> after;
    final boolean restartsAlways;
    final boolean refusesRoot;
    final Optional<Duration> startLimit;
    final Optional<Duration> stopLimit;
    private final FaultModel ownFaults;

    ServiceEntry(ConfigNode entry, Path driver, int firstId) throws IOException {
        name = entry.key();
        place = entry;
        if (!name.matches("[a-z][a-z0-9-]*")) throw entry.wrong("must be one word in lower case, such as api");
        keys = new Keys(entry, entry.keys().contains("bundled") ? KEYS_OF_BUNDLED : KEYS);
        bundled = keys.has("bundled") ? Optional.of(keys.node("bundled").text()) : Optional.empty();
        if (!bundled.stream().allMatch(BUNDLED::containsKey))
            throw keys.node("bundled").wrong("must be one of " + BUNDLED.keySet());
        int count = keys.has("nodes") ? DriverValues.number(keys.node("nodes"), 1, MAX_NODES) : 1;
        for (int i = 0; i < count; i++) nodes.add(new Member(firstId + i, this, i + 1));
        readPorts();
        memberLists = keys.texts("members");
        environment = keys.texts("env");
        files = keys.texts("files");
        for (ConfigNode file : keys.children("files")) DriverValues.requireInside(file);
        command = bundled.isPresent() ? List.of() : words(keys.required("command"), driver);
        restartCommand = keys.has("restart-command") ? words(keys.node("restart-command"), driver) : List.of();
        after = DriverValues.texts(keys.node("after"));
        restartsAlways = keys.has("restart");
        if (restartsAlways && !keys.node("restart").text().equals("always"))
            throw keys.node("restart").wrong("must be always, or be left out");
        refusesRoot = keys.flag("refuses-root");
        startLimit = keys.seconds("starts-within-seconds");
        stopLimit = keys.seconds("stops-within-seconds");
        ownFaults = DriverValues.readFaultModel(
                keys.has("faults") ? keys.node("faults").members(new TreeSet<>(Set.of("with", "without"))) : Map.of());
    }

    private void readPorts() throws IOException {
        ConfigNode given = keys.node("ports");
        if (given == null) ports.put(NodeContext.CLIENT_PORT, Optional.empty());
        else if (given.value() instanceof Map<?, ?>)
            for (ConfigNode port : keys.children("ports"))
                ports.put(
                        port.key(),
                        port.isNone() ? Optional.empty() : Optional.of(DriverValues.number(port, 1, MAX_PORT)));
        else for (String port : DriverValues.texts(given)) ports.put(port, Optional.empty());
        if (!ports.keySet().stream().allMatch(port -> port.matches("[a-z][a-z0-9-]*")))
            throw given.wrong("takes names, such as [client, admin], or fixed numbers, such as {client: 8080}");
    }

    private List<String> words(ConfigNode line, Path driver) throws IOException {
        return DriverValues.words(line).stream()
                .map(word -> DriverValues.resolveForNode(word, driver, files.keySet()))
                .toList();
    }

    /** The name by which the deployment knows a port. A node's address is that of its first one. */
    String portKey(String port) {
        return port.equals(ports.keySet().iterator().next()) ? NodeContext.CLIENT_PORT : "port-" + port;
    }

    /** The bundled Kafka tells its clients an address on loopback, which nodes on the private network cannot reach. */
    boolean needsLoopback() {
        return bundled.filter("kafka"::equals).isPresent();
    }

    boolean hasFixedPort() {
        return ports.values().stream().anyMatch(Optional::isPresent);
    }

    /** The service's own {@code faults} take precedence over those of the system. */
    FaultModel faultModel(FaultModel ofSystem) {
        var model = new FaultModel(
                true,
                Set.copyOf(Sets.union(ofSystem.added(), ownFaults.added())),
                Set.copyOf(Sets.union(Sets.difference(ofSystem.removed(), ownFaults.added()), ownFaults.removed())),
                ofSystem.redundancy());
        return bundled.isPresent() ? model.without(SystemFile.CLOCK_STEP) : model;
    }
}
