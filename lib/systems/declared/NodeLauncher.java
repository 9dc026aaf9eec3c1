package systems.declared;

import cluster.Node;
import cluster.Port;
import deploy.AssertionFiles;
import deploy.Launch;
import deploy.NodeContext;
import deploy.ServerSpec;
import driver.yaml.DriverValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.Case;
import kit.TextFile;
import kit.UsageError;
import kit.os.OperatingSystem;

/** The services with commands, as the {@link ServerSpec} of a deployment. */
final class NodeLauncher implements ServerSpec {
    private final Case c;
    private final SystemCluster cluster;
    private final SystemFile file;
    /** Holds what belongs to a node and must not be on its disk. */
    private final Path sideFolder;

    private final Set<Member> signalled = ConcurrentHashMap.newKeySet();
    private final Optional<AssertionFiles> assertions;

    NodeLauncher(Case c, SystemCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        file = cluster.file;
        sideFolder = c.workspace().freshDataFolder("services");
        assertions = c.context().find(AssertionFiles.class);
    }

    @Override
    public Launch launch(NodeContext context) throws IOException {
        Member node = cluster.member(context.id());
        ServiceEntry service = node.service();
        service.ports.keySet().forEach(port -> context.at(service.portKey(port))); // requests may name any of them
        var view = new View(cluster, Optional.of(context), node, Map.of());
        Map<String, Names.Meaning> scope = file.names.inService(service);
        UnaryOperator<String> fill = text -> view.fill(text, scope);
        for (var entry : service.files.entrySet())
            DriverValues.writeFile(context.folder().resolve(entry.getKey()), fill.apply(entry.getValue()));
        Map<String, String> environment = new HashMap<>(Map.of("PYTHONUNBUFFERED", "1"));
        if (SystemFile.awaitsSignal(service))
            environment.put(
                    "ANTITHESIS_OUTPUT_DIR",
                    Files.createDirectories(signalFile(node).getParent()).toString());
        service.environment.forEach((name, value) -> environment.put(name, fill.apply(value)));
        return Launch.of(line(service.command, fill, node, context))
                .restartingBy(line(service.restartCommand, fill, node, context))
                .withEnvironment(environment)
                .inStandInFor(Stream.of(Path.of("").toAbsolutePath(), context.folder(), file.folder())
                        .distinct()
                        .toList())
                .protecting(SystemCluster.userFolders(file))
                .refusingRoot(service.refusesRoot);
    }

    /** {@code --binary} replaces the program of the first service with a command, also in other services. */
    private List<String> line(List<String> template, UnaryOperator<String> fill, Member node, NodeContext context) {
        if (template.isEmpty()) return template;
        List<String> words = new ArrayList<>(template);
        words.replaceAll(fill);
        String firstProgram = file.services.stream()
                .flatMap(it -> it.command.stream())
                .findFirst()
                .orElseThrow();
        if (template.getFirst().equals(firstProgram)) words.set(0, context.program(words.getFirst()));
        requireProgram(words.getFirst(), node.service());
        return node.service().restartsAlways ? SystemNode.supervised(words, stopMark(node)) : words;
    }

    private void requireProgram(String program, ServiceEntry service) {
        Optional<Path> found = program.contains("/")
                ? Stream.of(Path.of(program), file.folder().resolve(program))
                        .filter(Files::exists)
                        .findFirst()
                : OperatingSystem.onPath(program);
        if (found.filter(Files::isExecutable).isPresent()) return;
        throw new UsageError(file.placeOf(service.keys.node("command")) + ": " + service.name + " cannot start: "
                + (found.isPresent()
                        ? program + " is not executable; use chmod +x, or name its interpreter first"
                        : "there is no program " + program
                                + "; install it, or write ./NAME for one beside the driver"));
    }

    @Override
    public Optional<Integer> fixedPort(int id, String key) {
        ServiceEntry service = cluster.member(id).service();
        return service.ports.entrySet().stream()
                .filter(port -> service.portKey(port.getKey()).equals(key))
                .flatMap(port -> port.getValue().stream())
                .findFirst();
    }

    SystemNode nodeOf(Member member, Node process) {
        return new SystemNode(
                c,
                process,
                member.service(),
                stopMark(member),
                () -> lack(member, process).isEmpty());
    }

    /** The reason for which a node is not ready. */
    Optional<String> lack(Member member, Node process) {
        ServiceEntry service = member.service();
        if (!process.isAlive()) return Optional.of("it does not run");
        if (file.readiness.containsKey(service)) {
            Request ready = file.readiness.get(service);
            View view = cluster.viewOf(member);
            Response response = ready.send(view);
            return response.isSuccess() ? Optional.empty() : Optional.of(ready.describe(view) + " gave " + response);
        }
        if (SystemFile.awaitsSignal(service) && !hasSignalled(member, process))
            return Optional.of("it has not sent " + ServiceEntry.SETUP_COMPLETE);
        if (service.ports.isEmpty() || Port.answers(process.address(), Duration.ofSeconds(1))) return Optional.empty();
        return Optional.of("nothing accepts connections at " + process.address());
    }

    /** The signal is owed only after the first start. */
    private boolean hasSignalled(Member member, Node process) {
        Stream<Path> ofSdk = assertions.stream().flatMap(files -> files.filesOf(process.id()).stream());
        if (!signalled.contains(member)
                && Stream.concat(Stream.of(signalFile(member)), ofSdk)
                        .anyMatch(output -> TextFile.orEmpty(output).contains("\"antithesis_setup\"")))
            signalled.add(member);
        return signalled.contains(member);
    }

    private Path signalFile(Member member) {
        return sideFolder.resolve(member.name()).resolve("sdk.jsonl");
    }

    private Path stopMark(Member member) {
        return sideFolder.resolve(member.name() + ".stopping");
    }
}
