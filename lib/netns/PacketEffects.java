package netns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The effects that faults on packets have. Each belongs to one {@link PacketRule}. */
public final class PacketEffects {
    /** A link that is slow drops what would wait longer, as the queue of a switch does. */
    private static final long MAX_QUEUE_NANOS = 2_000_000_000L;

    private static final long MAX_HELD_BYTES = 64 << 20;
    private static final ScheduledExecutorService LATER = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("delayed-packets").factory());

    private PacketEffects() {}

    public static PacketEffect drop() {
        return (_, _) -> true;
    }

    /** The rejections pass no further fault, which might reject them in turn. */
    public static PacketEffect reject() {
        return (packet, _) -> {
            packet.rejections().forEach(Router.get()::deliver);
            return true;
        };
    }

    /** Jitter reorders packets. */
    public static PacketEffect delay(Duration latency, Duration jitter, SplittableRandom random) {
        return (packet, onward) -> {
            long nanos = latency.toNanos() + random.nextLong(-jitter.toNanos(), jitter.toNanos() + 1);
            LATER.schedule(() -> onward.accept(packet), nanos, TimeUnit.NANOSECONDS);
            return true;
        };
    }

    public static PacketEffect lose(double share, SplittableRandom random) {
        return (packet, onward) -> {
            boolean lost = random.nextDouble() < share;
            if (!lost) onward.accept(packet);
            return lost;
        };
    }

    public static PacketEffect duplicate(double share, SplittableRandom random) {
        return (packet, onward) -> {
            boolean twice = random.nextDouble() < share;
            onward.accept(packet);
            if (twice) onward.accept(packet);
            return twice;
        };
    }

    public static PacketEffect throttle(int kilobytesPerSecond) {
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
    public static PacketEffect hold() {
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
