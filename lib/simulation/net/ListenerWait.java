package simulation.net;

import java.time.Duration;
import java.util.function.Consumer;

/** Delays the SYNs and datagrams that a restarting node would refuse, until its new process has opened their port. */
public final class ListenerWait implements Effect {
    private static final long LIMIT_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long RETRY_NANOS = Duration.ofMillis(1).toNanos();

    private final Network network;
    private boolean hasEnded;

    private ListenerWait(Network network) {
        this.network = network;
    }

    /** Applies it to the packets from one node to another. It ends by itself. */
    public static void begin(Network network, String from, String to) {
        var rule = new Rule(from, to, _ -> true, new ListenerWait(network));
        Environment environment = network.environment();
        network.router().apply(rule);
        environment.at(environment.now() + LIMIT_NANOS, () -> network.router().release(rule));
    }

    @Override
    public boolean apply(Packet packet, Consumer<Packet> onward) {
        boolean waits = mustWait(packet);
        if (waits) retry(packet);
        else onward.accept(packet);
        return waits;
    }

    /** The packet is sent anew, so that it also meets the faults that have begun meanwhile. */
    private void retry(Packet packet) {
        Environment environment = network.environment();
        if (mustWait(packet)) environment.at(environment.now() + RETRY_NANOS, () -> retry(packet));
        else network.router().send(packet);
    }

    private boolean mustWait(Packet packet) {
        if (hasEnded) return false;
        Host host = packet.route().receiver().host();
        Flow flow = packet.route().flow();
        return switch (packet) {
            case Segment segment -> segment.opensConnection() && host.tcp().listenerFor(flow) == null;
            case Datagram _ -> host.udpReceiver(flow) == null;
            case PortUnreachable _ -> false;
        };
    }

    @Override
    public void end() {
        hasEnded = true;
    }
}
