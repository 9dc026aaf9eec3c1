package hunt.simulated.command;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import kit.Unchecked;
import simulation.kernel.Call;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;

/** Notes a command's first attempt to reach Docker or the network, neither of which a simulation has. */
final class OutsideCalls {
    private static final int AF_UNIX = 1;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int MAX_ADDRESS_BYTES = 128;
    private static final int DNS_PORT = 53;
    private static final String DOCKER = "Docker";

    private Optional<String> first = Optional.empty();

    void install(Kernel kernel) {
        kernel.handleFirst(Sys.CONNECT, call -> first = first.or(() -> targetOf(call)));
    }

    Optional<String> first() {
        return first;
    }

    /** The handlers that follow answer a wrong address. */
    private static Optional<String> targetOf(Call call) {
        int length = Math.clamp(call.intArgument(2), 0, MAX_ADDRESS_BYTES);
        return Unchecked.orElse(
                Optional.empty(),
                RuntimeException.class,
                () -> targetOf(call.memory().readBytes(call.argument(1), length)));
    }

    private static Optional<String> targetOf(byte[] address) {
        ByteBuffer fields = ByteBuffer.wrap(address);
        return switch (address[0]) {
            case AF_UNIX ->
                Optional.of(DOCKER)
                        .filter(_ -> new String(address, StandardCharsets.ISO_8859_1)
                                .matches("(?s).*(docker|podman)\\.sock.*"));
            case AF_INET -> hostOf(Arrays.copyOfRange(address, 4, 8), fields.getChar(2));
            case AF_INET6 -> hostOf(Arrays.copyOfRange(address, 8, 24), fields.getChar(2));
            default -> Optional.empty();
        };
    }

    private static Optional<String> hostOf(byte[] bytes, int port) {
        InetAddress host = Unchecked.get(() -> InetAddress.getByAddress(bytes));
        if (port == DNS_PORT) return Optional.of("the network, for a name server");
        if (host.isLoopbackAddress() || host.isAnyLocalAddress()) return Optional.empty();
        return Optional.of("the network, for " + host.getHostAddress());
    }
}
