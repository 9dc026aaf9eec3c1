package simulation.net;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The faults on packets, with the meaning that they have on the private network in real time. */
public final class Effects {
    private static final long MAX_QUEUE_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long MAX_HELD_BYTES = 64 << 20;
    private static final long NANOS_PER_BYTE_AT_1_KBPS = 1_000_000;
    private static final int HEADER_BYTES = 52;

    private final Router router;
    private final Environment environment;
    private final RandomGenerator random;

    /** The effects of one direction share a random stream. */
    public Effects(Network network, String from, String to) {
        router = network.router();
        environment = network.environment();
        random = environment.random("faults from " + from + " to " + to);
    }

    public Effect drop() {
        return (_, _) -> true;
    }

    /** Acts as a firewall that resets both ends of a connection, and answers datagrams with an ICMP error. */
    public Effect reject() {
        return (packet, _) -> {
            rejections(packet).forEach(router::carry);
            return true;
        };
    }

    /** As {@link #reject}, but only for one datagram, since datagrams have no connection that could end. */
    public Effect reset() {
        Effect reject = reject();
        return new Effect() {
            private boolean hasBegun;

            @Override
            public boolean apply(Packet packet, Consumer<Packet> onward) {
                if (hasBegun && !(packet instanceof Segment)) {
                    onward.accept(packet);
                    return false;
                }
                hasBegun = true;
                return reject.apply(packet, onward);
            }
        };
    }

    private static List<Packet> rejections(Packet packet) {
        return switch (packet) {
            case Segment segment when segment.has(Segment.RST) -> List.of(segment);
            case Segment segment when segment.opensConnection() -> List.of(segment.refusal());
            case Segment segment -> List.of(segment.refusal(), Segment.reset(segment.route(), segment.sequence()));
            case Datagram datagram -> List.of(new PortUnreachable(datagram));
            case PortUnreachable _ -> List.of();
        };
    }

    /** Jitter reorders packets. */
    public Effect delay(long latencyNanos, long jitterNanos) {
        if (latencyNanos < 0 || jitterNanos < 0)
            throw new IllegalArgumentException("latency and jitter must not be negative");
        return (packet, onward) -> {
            long nanos = Math.max(0, latencyNanos + random.nextLong(-jitterNanos, jitterNanos + 1));
            environment.at(environment.now() + nanos, () -> onward.accept(packet));
            return true;
        };
    }

    public Effect lose(double share) {
        return sometimes(share, 0);
    }

    public Effect duplicate(double share) {
        return sometimes(share, 2);
    }

    private Effect sometimes(double share, int copies) {
        if (!(share > 0 && share <= 1))
            throw new IllegalArgumentException("a share of packets is above 0 and at most 1, not " + share);
        return (packet, onward) -> {
            boolean affected = random.nextDouble() < share;
            for (int left = affected ? copies : 1; left > 0; left--) onward.accept(packet);
            return affected;
        };
    }

    /** Drops the packets that would wait too long, as the queue of a switch does. */
    public Effect throttle(int kilobytesPerSecond) {
        if (kilobytesPerSecond <= 0) throw new IllegalArgumentException("a bandwidth must be positive");
        return new Effect() {
            private long busyUntil;

            @Override
            public boolean apply(Packet packet, Consumer<Packet> onward) {
                if (busyUntil - environment.now() > MAX_QUEUE_NANOS) return true;
                long nanos = length(packet) * NANOS_PER_BYTE_AT_1_KBPS / kilobytesPerSecond;
                busyUntil = Math.max(busyUntil, environment.now()) + nanos;
                environment.at(busyUntil, () -> onward.accept(packet));
                return true;
            }
        };
    }

    /** Keeps packets back, and delivers them in order when the fault ends. */
    public Effect hold() {
        return new Effect() {
            private final List<Runnable> held = new ArrayList<>();
            private long bytes;

            @Override
            public boolean apply(Packet packet, Consumer<Packet> onward) {
                bytes += length(packet);
                if (bytes <= MAX_HELD_BYTES) held.add(() -> onward.accept(packet));
                return true;
            }

            @Override
            public void end() {
                held.forEach(Runnable::run);
                held.clear();
            }
        };
    }

    /** Keeps packets back for so long after the first one, and lets later ones pass. */
    public Effect holdFor(long nanos) {
        Effect hold = hold();
        return new Effect() {
            private boolean hasBegun;
            private boolean hasEnded;

            @Override
            public boolean apply(Packet packet, Consumer<Packet> onward) {
                if (hasEnded) {
                    onward.accept(packet);
                    return false;
                }
                if (!hasBegun) environment.at(environment.now() + nanos, this::end);
                hasBegun = true;
                return hold.apply(packet, onward);
            }

            @Override
            public void end() {
                hasEnded = true;
                hold.end();
            }
        };
    }

    private static int length(Packet packet) {
        return HEADER_BYTES + packet.data().length;
    }
}
