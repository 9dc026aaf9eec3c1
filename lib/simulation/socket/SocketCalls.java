package simulation.socket;

import java.nio.file.Path;
import java.time.Duration;
import simulation.io.Descriptors;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;
import simulation.machine.MachineCalls;
import simulation.net.InetSocket;
import simulation.net.Network;
import simulation.net.Owner;
import simulation.net.Packet;
import simulation.net.PcapWriter;
import simulation.net.TcpSocket;
import simulation.net.UdpSocket;

/** Puts all IP and netlink sockets on the simulated network. Unix sockets stay in Linux. */
public final class SocketCalls {
    private static final int TYPE_MASK = 0xf;

    private final Kernel kernel;
    private final Network network;
    private final Placeholders placeholders;

    private interface Handler {
        void handle(Call call, SocketFile file);
    }

    private SocketCalls(Kernel kernel, MachineCalls machine) {
        this.kernel = kernel;
        network = new Network(kernel.clock(), kernel::random);
        placeholders = new Placeholders(machine);
        new NetworkFiles(network, placeholders).addTo(machine);
    }

    /** Needs {@link MachineCalls}, and provides the {@link Network}. */
    public static void install(Kernel kernel) {
        var calls = new SocketCalls(kernel, kernel.get(MachineCalls.class));
        kernel.provide(Network.class, calls.network);
        var service = new NetworkService(calls.network);
        kernel.serve("net", service);
        kernel.beforeCheckpoint(service::requireUnchanged);
        calls.network.router().observe(calls::hash);
        calls.addHandlers();
    }

    /** Writes each packet that arrives to a pcap file, with its time since the start. The run stays the same. */
    public static void capture(Kernel kernel, Path file) {
        var writer = new PcapWriter(file);
        kernel.onClose(writer);
        kernel.get(Network.class).router().observe(packet -> writer.add(Duration.ofNanos(kernel.now()), packet));
    }

    /** Returns null unless the call's first argument is a TCP or UDP socket. */
    public static InetSocket socketOf(Call call) {
        return Descriptors.virtual(call.process(), call.intArgument(0)) instanceof InetFile<?> file
                ? file.socket
                : null;
    }

    private void hash(Packet packet) {
        if (packet.data().length == 0) return;
        kernel.trace()
                .note("message to port", packet.route().flow().destination().port());
        kernel.trace().note("message", packet.data(), 0, packet.data().length);
    }

    private void addHandlers() {
        kernel.handle(Sys.SOCKET, this::socket);
        kernel.handleFirst(Sys.CLOSE, this::beforeClose);
        kernel.handle(Sys.IOCTL, call -> InterfaceIoctls.handle(call, network));
        handleAndSucceed(Sys.BIND, (call, file) -> file.bind(readName(call)));
        handleAndSucceed(Sys.LISTEN, (call, file) -> TcpFile.of(file).socket.listen(call.intArgument(1)));
        handleAndSucceed(Sys.SHUTDOWN, (call, file) -> file.shutdown(call.intArgument(1)));
        handleAndSucceed(Sys.GETSOCKNAME, (call, file) -> writeName(call, file.localName()));
        handleAndSucceed(Sys.GETPEERNAME, (call, file) -> writeName(call, file.peerName()));
        handleAndSucceed(Sys.GETSOCKOPT, OptionCalls::get);
        handleAndSucceed(Sys.SETSOCKOPT, OptionCalls::set);
        handle(Sys.CONNECT, (call, file) -> file.connect(call, readName(call)));
        handle(Sys.ACCEPT, (call, file) -> TcpFile.of(file).accept(call, 0));
        handle(Sys.ACCEPT4, (call, file) -> TcpFile.of(file).accept(call, call.intArgument(3)));
        handle(Sys.SENDTO, MessageCalls::sendTo);
        handle(Sys.RECVFROM, MessageCalls::receiveFrom);
        handle(Sys.SENDMSG, MessageCalls::sendMessage);
        handle(Sys.RECVMSG, MessageCalls::receiveMessage);
        handle(Sys.SENDMMSG, this::batch);
        handle(Sys.RECVMMSG, this::batch);
    }

    private void handleAndSucceed(Sys sys, Handler handler) {
        handle(sys, (call, file) -> {
            handler.handle(call, file);
            call.answer(0);
        });
    }

    private void handle(Sys sys, Handler handler) {
        kernel.handle(sys, call -> {
            if (!(Descriptors.virtual(call.process(), call.intArgument(0)) instanceof SocketFile file)) return;
            try {
                handler.handle(call, file);
            } catch (UnsupportedFeature e) {
                call.refuse(e.getMessage());
            }
        });
    }

    private void beforeClose(Call call) {
        if (Descriptors.virtual(call.process(), call.intArgument(0)) instanceof TcpFile file)
            file.lingerAfter(call, kernel.clock());
    }

    private void batch(Call call, SocketFile file) {
        new MessageBatch(call, file, kernel.clock()).proceed(call);
    }

    /** Other families, of which some reach beyond a network namespace, do not exist on the simulated machine. */
    private void socket(Call call) {
        int family = call.intArgument(0);
        if (family == SocketAddresses.AF_UNIX) return;
        int type = call.intArgument(1) & TYPE_MASK;
        int flags = call.intArgument(1) & ~TYPE_MASK;
        int protocol = call.intArgument(2);
        Placeholders.requireValid(flags);
        Owner owner = network.owner(call.node().name(), call.process().pid());
        SocketFile file = switch (family) {
            case SocketAddresses.AF_INET -> inetFile(owner, false, type, protocol);
            case SocketAddresses.AF_INET6 -> inetFile(owner, true, type, protocol);
            case SocketAddresses.AF_NETLINK -> netlinkFile(owner, type, protocol);
            default -> throw new ErrnoException(Errno.EAFNOSUPPORT);
        };
        placeholders.attach(call, placeholders.create(call, flags), file, flags);
    }

    private SocketFile inetFile(Owner owner, boolean v6, int type, int protocol) {
        if (type == SocketFile.SOCK_STREAM && (protocol == 0 || protocol == TcpFile.IPPROTO_TCP))
            return new TcpFile(new TcpSocket(owner, v6), placeholders);
        if (type == SocketFile.SOCK_DGRAM && (protocol == 0 || protocol == UdpFile.IPPROTO_UDP))
            return new UdpFile(new UdpSocket(owner, v6), placeholders);
        throw new ErrnoException(
                switch (type) {
                    case SocketFile.SOCK_STREAM, SocketFile.SOCK_DGRAM -> Errno.EPROTONOSUPPORT;
                    case SocketFile.SOCK_RAW -> Errno.EPERM;
                    default -> Errno.ESOCKTNOSUPPORT;
                });
    }

    private static SocketFile netlinkFile(Owner owner, int type, int protocol) {
        if (type != SocketFile.SOCK_RAW && type != SocketFile.SOCK_DGRAM)
            throw new ErrnoException(Errno.ESOCKTNOSUPPORT);
        if (protocol != NetlinkFile.NETLINK_ROUTE) throw new ErrnoException(Errno.EPROTONOSUPPORT);
        return new NetlinkFile(owner, type);
    }

    private static byte[] readName(Call call) {
        return SocketAddresses.read(call.memory(), call.argument(1), call.intArgument(2));
    }

    private static void writeName(Call call, byte[] name) {
        SocketAddresses.write(call.memory(), name, call.argument(1), call.argument(2));
    }
}
