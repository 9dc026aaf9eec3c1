package systems.products.iggy;

import cluster.Node;
import cluster.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import kit.Case;
import kit.text.Secrets;
import systems.service.Service;
import systems.service.ServiceNode;
import systems.service.ServicePlace;

/** An Apache Iggy as a process of one case, by the program that {@code --iggy-binary} names. */
public record IggyServer(IggyAddress address, ServiceNode node) {
    private static final String USER = "casebook";
    private static final Duration START_LIMIT = Duration.ofSeconds(30);
    /** After one and a fifth of this time without a ping, a member of a group is gone. */
    private static final String HEARTBEAT = "5 s";

    /** Starts it and waits until it serves. It ends with the case. */
    public static IggyServer start(Case c, Path program) {
        var line = List.of("" + Program.executable("--iggy-binary", program));
        String password = UUID.randomUUID().toString();
        Secrets.keep(password);
        ServiceNode node = Service.of(c, "log").command(n -> line)
            .environment(n -> environment(n, password)).startsWithin(START_LIMIT).helper().start().node(1);
        return new IggyServer(IggyAddress.parse("iggy://" + USER + ":" + password + "@" + node.address()), node);
    }

    /** Whatever is not said here is as the server has it; variables of the caller's own Iggy say nothing. */
    private static Map<String, String> environment(ServicePlace place, String password) {
        Map<String, String> environment = Node.without("IGGY_", Map.of());
        environment.putAll(Map.of("IGGY_SYSTEM_PATH", place.folder().toString(), "IGGY_TCP_ADDRESS", place.address(),
            "IGGY_ROOT_USERNAME", USER, "IGGY_ROOT_PASSWORD", password,
            "IGGY_HTTP_ENABLED", "false", "IGGY_QUIC_ENABLED", "false", "IGGY_WEBSOCKET_ENABLED", "false"));
        environment.putAll(Map.of("IGGY_HEARTBEAT_ENABLED", "true", "IGGY_HEARTBEAT_INTERVAL", HEARTBEAT,
            "IGGY_SYSTEM_PARTITION_MESSAGES_REQUIRED_TO_SAVE", "1", // acknowledged messages outlive a kill
            "IGGY_SYSTEM_MEMORY_POOL_ENABLED", "false", "IGGY_SYSTEM_LOGGING_FILE_ENABLED", "false", "NO_COLOR", "1"));
        return environment;
    }
}
