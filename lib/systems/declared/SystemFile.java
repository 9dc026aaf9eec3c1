package systems.declared;

import driver.FaultModel;
import driver.yaml.DriverValues;
import driver.yaml.Template;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import hunt.ActionNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kit.DriverFiles;
import kit.TextFile;
import kit.text.ConfigNode;

/** A driver of {@code kind: system} as it is written. The constructor finds each mistake that needs no server. */
public final class SystemFile {
    static final String CLOCK_STEP = "clock-step";
    static final List<String> KEYS = List.of(
            "kind",
            "services",
            "set-up",
            "write",
            "read",
            "delete",
            "check",
            "actions",
            "template",
            "env",
            "settings",
            "faults",
            "release",
            "archive");
    static final List<String> FAULT_KEYS = List.of("with", "without", "at-most-down", "restored-after-seconds");

    private static final int MAX_NODES = 20;

    final Path path;
    /** In the order of the file. */
    final List<ServiceEntry> services = new ArrayList<>();
    /** The services of each stage start together, once those of the one before are ready. */
    final List<List<ServiceEntry>> startStages = new ArrayList<>();

    final Map<String, List<String>> settings = new LinkedHashMap<>();
    final FaultModel faultModel;
    final String release;
    final Names names;
    final Map<ServiceEntry, Request> readiness = new LinkedHashMap<>();
    final List<Request> setUp = new ArrayList<>();
    final Optional<ValueRequests> values;
    final List<Request> checks = new ArrayList<>();
    final Map<String, Request> actions = new LinkedHashMap<>();
    final Optional<CommandTemplate> template;
    /** Further variables of shell lines and test commands. */
    final Map<String, String> environment;

    SystemFile(Path file) throws IOException {
        path = file.toAbsolutePath().normalize();
        var keys = new Keys(DriverFiles.read(file), KEYS);
        Template.keepSecrets(TextFile.typed(file));
        readServices(keys);
        for (ConfigNode setting : keys.children("settings"))
            settings.put(setting.key(), DriverValues.nonEmpty(setting));
        faultModel = readFaults(keys);
        release = keys.has("release") ? keys.node("release").text() : "";
        DriverValues.requirePathPatterns(keys.node("archive"));
        names = new Names(services, settings, folder());
        for (ServiceEntry service : services) validateTemplates(service);

        var requests = new RequestReader(names, services);
        for (ServiceEntry service : services)
            if (service.keys.has("ready") && !awaitsSignal(service))
                readiness.put(service, requests.readiness(service));
        for (ConfigNode entry : keys.entries("set-up")) setUp.add(requests.setUp(entry));
        template = keys.has("template")
                ? Optional.of(new CommandTemplate(keys.node("template"), folder()))
                : Optional.empty();
        boolean hasValues = template.isEmpty() || keys.has("write") || keys.has("read") || keys.has("delete");
        values = hasValues ? Optional.of(new ValueRequests(keys, requests)) : Optional.empty();
        for (ConfigNode entry : keys.entries("check")) checks.add(requests.plain(entry));
        for (ConfigNode entry : keys.children("actions")) {
            Optional<String> problem = ActionNames.problem(entry.key());
            if (problem.isPresent()) throw entry.wrong("is no name for an action: " + problem.get());
            actions.put(entry.key(), requests.plain(entry));
        }
        environment = keys.texts("env");
        for (ConfigNode entry : keys.children("env")) requests.validate(entry, entry.text());
        requireKnownFaults(keys.node("faults"));
        for (ServiceEntry service : services) requireKnownFaults(service.keys.node("faults"));
    }

    private void readServices(Keys keys) throws IOException {
        for (ConfigNode entry : DriverValues.children(keys.required("services"))) {
            var service = new ServiceEntry(entry, path, members().size() + 1);
            if (service.bundled.isPresent()
                    && services.stream().anyMatch(other -> other.bundled.equals(service.bundled)))
                throw entry.wrong("is a second bundled " + service.bundled.get() + "; a system can have one of each");
            services.add(service);
        }
        if (services.stream().allMatch(service -> service.bundled.isPresent()))
            throw keys.node("services").wrong("needs one with a command");
        for (ServiceEntry service : services)
            if (service.hasFixedPort() && services.stream().anyMatch(ServiceEntry::needsLoopback))
                throw service.keys.node("ports").wrong("cannot fix a number beside the bundled kafka");
        if (members().size() > MAX_NODES) throw keys.node("services").wrong("has more than " + MAX_NODES + " nodes");
        orderStarts();
    }

    private void orderStarts() throws IOException {
        List<String> known = services.stream().map(service -> service.name).toList();
        for (ServiceEntry service : services)
            if (!known.containsAll(service.after))
                throw service.keys.node("after").wrong("must name services; there are " + known);
        Set<String> started = new HashSet<>();
        List<ServiceEntry> waiting = new ArrayList<>(services);
        while (!waiting.isEmpty()) {
            List<ServiceEntry> stage = waiting.stream()
                    .filter(service -> started.containsAll(service.after))
                    .toList();
            if (stage.isEmpty()) throw waiting.getFirst().keys.node("after").wrong("leads into a cycle");
            startStages.add(stage);
            stage.forEach(service -> started.add(service.name));
            waiting.removeAll(stage);
        }
    }

    private static FaultModel readFaults(Keys keys) throws IOException {
        Map<String, ConfigNode> given =
                keys.has("faults") ? keys.node("faults").members(new LinkedHashSet<>(FAULT_KEYS)) : Map.of();
        return DriverValues.readFaultModel(given).with(CLOCK_STEP);
    }

    private void requireKnownFaults(ConfigNode faults) throws IOException {
        for (ConfigNode list : DriverValues.children(faults))
            if (list.key().startsWith("with"))
                for (String name : DriverValues.texts(list))
                    if (FaultKinds.find(name).isEmpty() && !actions.containsKey(name))
                        throw list.wrong("has the unknown fault '" + name + "'; choose from "
                                + FaultKinds.ALL.stream().map(FaultKind::name).toList());
    }

    private void validateTemplates(ServiceEntry service) throws IOException {
        Set<String> known = names.inService(service).keySet();
        Names.validate(service.keys.node("command"), String.join(" ", service.command), known);
        Names.validate(service.keys.node("restart-command"), String.join(" ", service.restartCommand), known);
        for (String key : List.of("env", "files"))
            for (ConfigNode entry : service.keys.children(key)) Names.validate(entry, entry.text(), known);
        for (ConfigNode list : service.keys.children("members"))
            Names.validate(list, list.text(), names.inMemberList(service).keySet());
    }

    /** Whether its nodes are ready once they have sent the signal of the Antithesis SDK. */
    static boolean awaitsSignal(ServiceEntry service) {
        return service.keys.has("ready")
                && ServiceEntry.SETUP_COMPLETE.equals(service.keys.node("ready").value());
    }

    Path folder() {
        return path.getParent();
    }

    /** In the order of their ids. */
    List<Member> members() {
        return services.stream().flatMap(service -> service.nodes.stream()).toList();
    }

    /** Names a place in the file, for a message. */
    String placeOf(ConfigNode node) {
        return path.getFileName() + ", line " + node.line();
    }
}
