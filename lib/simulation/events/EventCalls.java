package simulation.events;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import kit.simulated.NodeEvent;
import org.apache.commons.lang3.StringUtils;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;
import simulation.net.InetSocket;
import simulation.net.Route;
import simulation.net.TcpSocket;
import simulation.socket.SocketCalls;
import trace.NativeFiles;

/** Finds the events in the calls of nodes. Its handlers come first, and leave each call to the later ones. */
final class EventCalls {
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int MAX_LINE_BYTES = 400;

    private final Triggers triggers;

    EventCalls(Triggers triggers) {
        this.triggers = triggers;
    }

    void install(Kernel kernel) {
        watch(kernel, this::output, Sys.WRITE, Sys.WRITEV, Sys.PWRITE64, Sys.PWRITEV, Sys.PWRITEV2);
        watch(kernel, this::output, Sys.SENDTO, Sys.SENDMSG, Sys.SENDMMSG, Sys.SENDFILE);
        watch(kernel, this::input, Sys.READ, Sys.READV, Sys.RECVFROM, Sys.RECVMSG, Sys.RECVMMSG);
        watch(kernel, this::sync, Sys.FSYNC, Sys.FDATASYNC, Sys.MSYNC);
        watch(kernel, this::rename, Sys.RENAME, Sys.RENAMEAT, Sys.RENAMEAT2);
        watch(kernel, call -> afterFileCall(call, NodeEvent.DELETE), Sys.UNLINK, Sys.UNLINKAT);
    }

    private static void watch(Kernel kernel, CallHandler handler, Sys... calls) {
        for (Sys sys : calls)
            kernel.handleFirst(sys, call -> {
                if (call.node() != kernel.defaultNode()) handler.handle(call);
            });
    }

    /** A blocking read may have begun before the trigger was armed. */
    private void input(Call call) {
        InetSocket socket = SocketCalls.socketOf(call);
        if (socket != null) afterMessage(call, socket, NodeEvent.RECEIVE);
    }

    private void output(Call call) {
        if (!triggers.watches(call.node())) return;
        InetSocket socket = SocketCalls.socketOf(call);
        if (socket != null) send(call, socket);
        else if (call.intArgument(0) == STDOUT || call.intArgument(0) == STDERR) log(call);
        else afterFileCall(call, NodeEvent.WRITE);
    }

    /** The destination of a datagram is known only once it is sent. */
    private void send(Call call, InetSocket socket) {
        afterMessage(call, socket, NodeEvent.SEND);
        if (!(socket instanceof TcpSocket) || socket.state().isOver()) return;
        boolean hasLength = call.sys() == Sys.WRITE || call.sys() == Sys.SENDTO;
        message(call, socket.route(), NodeEvent.BEFORE_SEND, hasLength ? call.argument(2) : 0);
    }

    private void afterMessage(Call call, InetSocket socket, NodeEvent event) {
        call.onResult(bytes -> {
            if (bytes > 0 && triggers.watches(call.node())) message(call, socket.route(), event, bytes);
        });
    }

    /** Proxies run among the clients, so a connection that the node has opened to these leads to a peer. */
    private void message(Call call, Route route, NodeEvent event, long bytes) {
        if (route == null || route.receiver().node().equals(call.node().name())) return;
        String peer = route.receiver().node();
        if (!peer.isEmpty() || !route.isReply()) report(call, event, peer, Details.ofMessage(bytes));
        else if (event == NodeEvent.SEND) report(call, NodeEvent.REPLY, peer, Details.ofMessage(bytes));
    }

    private void log(Call call) {
        if (!triggers.awaits(call.node(), NodeEvent.LOG) && !triggers.awaits(call.node(), NodeEvent.ROLE)) return;
        call.onResult(bytes -> {
            if (bytes <= 0) return;
            int length = call.sys() == Sys.WRITE ? (int) Math.min(bytes, MAX_LINE_BYTES) : 0;
            String text = new String(call.memory().readBytes(call.argument(1), length), StandardCharsets.UTF_8);
            String line = StringUtils.substringBefore(text, "\n");
            report(call, Details.announcesRole(line) ? NodeEvent.ROLE : NodeEvent.LOG, "", Details.wordsOf(line));
        });
    }

    private void sync(Call call) {
        afterFileCall(call, NodeEvent.SYNC);
        fileCall(call, NodeEvent.BEFORE_SYNC);
    }

    private void rename(Call call) {
        afterFileCall(call, NodeEvent.RENAME);
        fileCall(call, NodeEvent.BEFORE_RENAME);
    }

    /** A sync may end after the trigger was armed. The results of other calls cost a further stop. */
    private void afterFileCall(Call call, NodeEvent event) {
        if (event != NodeEvent.SYNC && !triggers.awaits(call.node(), event)) return;
        call.onResult(result -> {
            if (result >= 0) fileCall(call, event);
        });
    }

    private void fileCall(Call call, NodeEvent event) {
        if (triggers.awaits(call.node(), event))
            pathOf(call).ifPresent(path -> report(call, event, "", Details.ofFile(path)));
    }

    /** Empty for a pipe or another descriptor without a file. */
    private static Optional<String> pathOf(Call call) {
        return switch (call.sys()) {
            case MSYNC -> Optional.of("");
            case RENAME, UNLINK -> Optional.of(call.memory().readString(call.argument(0)));
            case RENAMEAT, RENAMEAT2, UNLINKAT -> Optional.of(call.memory().readString(call.argument(1)));
            default ->
                NativeFiles.linkTarget(call.thread().tracee().files().pathOf(call.intArgument(0)))
                        .filter(path -> path.startsWith("/"));
        };
    }

    private void report(Call call, NodeEvent event, String peer, String detail) {
        if (triggers.awaits(call.node(), event)) triggers.see(new Sighting(event, call.thread(), peer, detail));
    }
}
