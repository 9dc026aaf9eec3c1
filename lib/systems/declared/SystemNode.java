package systems.declared;

import cluster.Node;
import fault.BreakableNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kit.Case;
import kit.Unchecked;

/** A node that the file starts by a command, with the limits and the restart policy of its service. */
final class SystemNode extends BreakableNode {
    /** Takes the file whose existence says that the node is being stopped, and then the command. */
    private static final String SUPERVISOR = "trap 'kill $! 2>/dev/null; wait; exit 0' TERM INT; while :; do"
            + " \"$@\" & wait $!; code=$?; test -e \"$0\" && exit $code;"
            + " echo \"casebook: exit code $code; starting it again\"; sleep 1 & wait $!; done";

    private final ServiceEntry service;
    private final Path stopMark;

    SystemNode(Case c, Node process, ServiceEntry service, Path stopMark, BooleanSupplier answers) {
        super(c, process, answers);
        this.service = service;
        this.stopMark = stopMark;
        if (service.restartsAlways) process.beforeEachStart(() -> Unchecked.run(() -> Files.deleteIfExists(stopMark)));
    }

    /** The command of a service with {@code restart: always}. */
    static List<String> supervised(List<String> command, Path stopMark) {
        return Stream.concat(Stream.of("sh", "-c", SUPERVISOR, stopMark.toString()), command.stream())
                .toList();
    }

    @Override
    public void shutDown() {
        if (service.restartsAlways) Unchecked.run(() -> Files.write(stopMark, new byte[0]));
        super.shutDown();
    }

    @Override
    public Duration stopLimit() {
        return service.stopLimit.orElseGet(super::stopLimit);
    }

    @Override
    public void awaitReady() {
        service.startLimit.ifPresentOrElse(this::awaitAnswer, super::awaitReady);
    }
}
