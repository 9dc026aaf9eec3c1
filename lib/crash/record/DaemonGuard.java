package crash.record;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kit.TextFile;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import kit.os.Sockets;
import org.apache.commons.lang3.StringUtils;
import trace.FileStatus;
import trace.NativeFiles;
import trace.Syscall;
import trace.SyscallRule;
import trace.ThreadFiles;
import trace.ThreadStatus;
import trace.Tracer;

/**
 * Keeps one start from handing work to the untraced processes of this machine. These see the original folder, and their
 * calls are not recorded.
 */
final class DaemonGuard {
    private static final int CONNECT = 42;
    private static final int SENDTO = 44;
    private static final int BIND = 49;
    private static final int KILL = 62;
    private static final int ANY_BIT = -1;
    private static final int SENDTO_ADDRESS = 4;

    static final List<SyscallRule> RULES = List.of(
            SyscallRule.always(CONNECT),
            new SyscallRule(SENDTO, SENDTO_ADDRESS + 1, ANY_BIT),
            new SyscallRule(KILL, 1, ANY_BIT));

    private static final short AF_UNIX = 1;
    private static final short AF_INET = 2;
    private static final short AF_INET6 = 10;
    /** The size of struct sockaddr_storage. */
    private static final int MAX_ADDRESS_BYTES = 128;

    private final FolderCopy folder;
    private final Confinement confinement;
    /** The abstract names and real paths. A client may find a socket before its bind has returned. */
    private final Set<String> ownSockets = new HashSet<>();

    DaemonGuard(FolderCopy folder, Confinement confinement) {
        this.folder = folder;
        this.confinement = confinement;
    }

    /** Throws if the call would reach such a process. */
    void check(Syscall call, Tracer tracer) {
        Optional<String> daemon = switch (call.number()) {
            case CONNECT -> address(call, 1).flatMap(address -> daemonAt(address, call, tracer));
            case SENDTO -> address(call, SENDTO_ADDRESS).flatMap(address -> daemonAt(address, call, tracer));
            case KILL -> signalledDaemon(call);
            case BIND -> {
                noteBind(call);
                yield Optional.empty();
            }
            default -> Optional.empty();
        };
        if (daemon.isPresent() && !confinement.admits(daemon.get()))
            throw new Trespass(Trespass.Kind.DAEMON, daemon.get());
    }

    /** A program may try to bind a name, and call the running daemon if that fails. */
    private void noteBind(Syscall call) {
        Stream<String> abstractName = address(call, 1).stream()
                .filter(address -> address.getShort() == AF_UNIX)
                .map(DaemonGuard::unixName)
                .filter(name -> name.startsWith("\0"));
        Stream.concat(abstractName, ChangedPaths.of(new FileCall(FileSyscall.BIND, call)))
                .filter(ownSockets::add)
                .forEach(name -> call.onReturn(result -> {
                    if (result.orElse(-1) < 0) ownSockets.remove(name);
                }));
    }

    /** The argument after the address is its length. */
    private static Optional<ByteBuffer> address(Syscall call, int index) {
        int length = Math.clamp(call.intArgument(index + 1), Short.BYTES, MAX_ADDRESS_BYTES);
        return Unchecked.orElse(
                Optional.empty(),
                () -> Optional.of(call.thread().program().memory().read(call.argument(index), length)));
    }

    private Optional<String> daemonAt(ByteBuffer address, Syscall call, Tracer tracer) {
        return switch (address.getShort()) {
            case AF_UNIX -> unixDaemon(unixName(address), call.thread().files());
            case AF_INET -> tcpDaemon(address, 4, 4, tracer);
            case AF_INET6 -> tcpDaemon(address, 8, 16, tracer);
            default -> Optional.empty();
        };
    }

    /** An abstract name keeps its leading zero byte. */
    private static String unixName(ByteBuffer address) {
        String name = StandardCharsets.UTF_8.decode(address).toString();
        return name.startsWith("\0") ? name : StringUtils.substringBefore(name, "\0");
    }

    private Optional<String> unixDaemon(String name, ThreadFiles files) {
        if (name.startsWith("\0"))
            return ownSockets.contains(name) || !isBound(name)
                    ? Optional.empty()
                    : Optional.of("@" + name.replace("\0", ""));
        String path = files.locate(ThreadFiles.WORKING_DIRECTORY, name, true).path();
        return NativeFiles.status(path)
                .filter(socket -> socket.isSocket() && !confinement.disposable().contains(socket))
                .filter(_ -> !isInCopy(path))
                .flatMap(_ -> NativeFiles.realPath(path))
                .filter(real -> !ownSockets.contains(real));
    }

    private static boolean isBound(String abstractName) {
        Path table =
                OperatingSystem.here().folder(ProcessHandle.current().pid()).resolve("net/unix");
        return Unchecked.orElse(true, () -> TextFile.of(table).contains(" " + abstractName.replace('\0', '@') + "\n"));
    }

    /** Nobody listens on the copy of a socket. Without a mount, the original's path still leads to the real one. */
    private boolean isInCopy(String path) {
        Optional<FileStatus> copied = NativeFiles.realPath(path)
                .map(folder::inCopy)
                .filter(folder::isInCopy)
                .flatMap(NativeFiles::status);
        return copied.map(FileStatus::id).equals(NativeFiles.status(path).map(FileStatus::id));
    }

    private static Optional<String> tcpDaemon(ByteBuffer address, int hostOffset, int hostBytes, Tracer tracer) {
        if (address.limit() < hostOffset + hostBytes) return Optional.empty();
        int port = Short.toUnsignedInt(Short.reverseBytes(address.getShort()));
        byte[] bytes = new byte[hostBytes];
        address.get(hostOffset, bytes);
        InetAddress host = Unchecked.get(() -> InetAddress.getByAddress(bytes));
        boolean isLocal = host.isLoopbackAddress()
                || host.isAnyLocalAddress()
                || Unchecked.get(() -> NetworkInterface.getByInetAddress(host)) != null;
        if (!isLocal || !isListening(port)) return Optional.empty();
        boolean isOwn = tracer.threads().stream()
                .map(thread -> thread.program().pid())
                .distinct()
                .anyMatch(process -> Sockets.listeningIfKnown(process).contains(port));
        // a traced server may have stopped listening meanwhile
        return isOwn || !isListening(port) ? Optional.empty() : Optional.of(String.valueOf(port));
    }

    private static boolean isListening(int port) {
        return Sockets.inNamespaceOf(ProcessHandle.current().pid()).stream()
                .anyMatch(socket -> socket.listens() && socket.local().getPort() == port);
    }

    /** A copied pid file names the real daemon. In another pid namespace, the number means another process. */
    private static Optional<String> signalledDaemon(Syscall call) {
        int target = call.intArgument(0);
        int sender = call.thread().id();
        boolean isDaemon = Unchecked.orElse(
                false,
                () -> target > 0
                        && ThreadStatus.of(sender).innerId() == sender
                        && ThreadStatus.of(target).field("TracerPid").equals("0")
                        && !ProcessHandle.of(target).map(ProcessTable::isGone).orElse(true));
        return isDaemon ? Optional.of("pid:" + target) : Optional.empty();
    }
}
