package systems.own;

import deploy.Launch;
import deploy.NodeContext;
import deploy.NodeGroup;
import deploy.ServerSpec;
import driver.Certificate;
import driver.Order;
import driver.Place;
import driver.Server;
import driver.yaml.YamlServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.Case;
import kit.SetupError;
import kit.Unchecked;
import systems.kv.Certificates;
import systems.kv.TlsMode;
import tls.KeyKind;

/** A driver file as the {@link ServerSpec} of a deployment. */
final class DriverSpec implements ServerSpec {
    private final Case c;
    private final OwnServer<? extends Server> driver;
    private final Server server;
    private final NodeGroup group;
    private final List<Integer> founders;
    private final UnaryOperator<Place> places;
    private final IntPredicate answers;
    private Certificates certificates;

    DriverSpec(
            Case c,
            OwnServer<? extends Server> driver,
            NodeGroup group,
            List<Integer> founders,
            UnaryOperator<Place> places,
            IntPredicate answers) {
        this.founders = founders;
        this.places = places;
        this.c = c;
        this.driver = driver;
        this.group = group;
        this.answers = answers;
        server = driver.server();
    }

    @Override
    public Launch launch(NodeContext context) throws Exception {
        Place node = places.apply(context);
        List<Integer> members = Stream.concat(founders.stream(), Stream.of(node.id()))
                .distinct()
                .toList();
        List<String> command = Unchecked.orThrow(
                () -> server.command(node, members),
                e -> new SetupError(driver.name() + ".command(node " + node.id() + ") failed: " + e, e));
        return Launch.of(command)
                .restartingBy(server.restartCommand(node, members))
                .withSidecars(server.sidecars(node, members))
                .withEnvironment(server.environment(node))
                .inStandInFor(visibleFolders(node))
                .protecting(userFolders())
                .refusingRoot(server.refusesRoot());
    }

    private List<Path> userFolders() {
        Stream<Path> ofDriver =
                c.options().driver().stream().map(file -> file.toAbsolutePath().getParent());
        return Stream.concat(Stream.of(Path.of("").toAbsolutePath()), ofDriver).toList();
    }

    private List<Path> visibleFolders(Place node) {
        Path started = Path.of("").toAbsolutePath();
        if (!(server instanceof YamlServer yaml)) return List.of(started);
        return Stream.of(started, node.folder(), yaml.folder()).distinct().toList();
    }

    @Override
    public boolean ready(NodeContext node) {
        return answers.test(node.id());
    }

    @Override
    public List<String> ports() {
        return server.ports();
    }

    @Override
    public List<String> peerPorts() {
        return server.peerPorts();
    }

    @Override
    public Map<String, Integer> fixedPorts() {
        return server.fixedPorts();
    }

    @Override
    public String classPath() {
        return driver.libraries();
    }

    @Override
    public List<String> jvmOptions() {
        return DriverClassPath.cacheOptions(driver, c.repository());
    }

    @Override
    public List<String> order(Order order, Place node) throws Exception {
        return server.order(order, node);
    }

    @Override
    public synchronized Certificate certificate(int id) {
        if (certificates == null) {
            Path folder = c.workspace().freshDataFolder(group.prefix() + "certificates");
            certificates = Certificates.of(TlsMode.MTLS, folder, KeyKind.EC_P256, group.ids());
        }
        Certificates.Files files = certificates.files(id);
        return new Certificate(files.authorities(), files.certificate(), files.key());
    }
}
