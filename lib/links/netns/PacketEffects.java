package links.netns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The effects that faults on packets have. Each belongs to one {@link RouterRule}. */
final class PacketEffects {
    /** A link that is slow drops what would wait longer, as the queue of a switch does. */
    private static final long MAX_QUEUE_NANOS = 2_000_000_000L;

    private static final long MAX_HELD_BYTES = 64 << 20;
    private static final ScheduledExecutorService LATER = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("delayed-packets").factory());

    private PacketEffects() {}

    static PacketEffect of(PacketAction action) {
        return switch (action) {
            case PacketAction.Drop _ -> drop();
            case PacketAction.Reject _ -> reject();
            case PacketAction.Hold _ -> hold();
            case PacketAction.Delay it -> delay(it.latency(), it.jitter(), it.random());
            case PacketAction.Lose it -> lose(it.share(), it.random());
            case PacketAction.Duplicate it -> duplicate(it.share(), it.random());
            case PacketAction.Throttle it -> throttle(it.kilobytesPerSecond());
        };
    }

    private static PacketEffect drop() {
        return (_, _) -> true;
    }

    /** The rejections pass no further fault, which might reject them in turn. */
    private static PacketEffect reject() {
        return (packet, _) -> {
            packet.rejections().forEach(Router.get()::deliver);
            return true;
        };
    }

    /** Jitter reorders packets. */
    private static PacketEffect delay(Duration latency, Duration jitter, SplittableRandom random) {
        return (packet, onward) -> {
            long nanos = latency.toNanos() + random.nextLong(-jitter.toNanos(), jitter.toNanos() + 1);
            LATER.schedule(() -> onward.accept(packet), nanos, TimeUnit.NANOSECONDS);
            return true;
        };
    }

    private static PacketEffect lose(double share, SplittableRandom random) {
        return (packet, onward) -> {
            boolean lost = random.nextDouble() < share;
            if (!lost) onward.accept(packet);
            return lost;
        };
    }

    private static PacketEffect duplicate(double share, SplittableRandom random) {
        return (packet, onward) -> {
            boolean twice = random.nextDouble() < share;
            onward.accept(packet);
            if (twice) onward.accept(packet);
            return twice;
        };
    }

    private static PacketEffect throttle(int kilobytesPerSecond) {
        var busyUntilNanos = new AtomicLong(System.nanoTime());
        return (packet, onward) -> {
            long now = System.nanoTime();
            long queued = Math.max(0, busyUntilNanos.get() - now);
            if (queued > MAX_QUEUE_NANOS) return true;
            long nanos = queued + packet.length() * 1_000_000L / kilobytesPerSecond;
            busyUntilNanos.set(now + nanos);
            LATER.schedule(() -> onward.accept(packet), nanos, TimeUnit.NANOSECONDS);
            return true;
        };
    }

    /** Keeps packets back, and delivers them in their order when the fault ends. */
    private static PacketEffect hold() {
        return new PacketEffect() {
            private final List<Runnable> held = new ArrayList<>();
            private long bytes;

            @Override
            public boolean apply(Packet packet, Consumer<Packet> onward) {
                bytes += packet.length();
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
}
