package links.netns;

import java.time.Duration;
import java.util.SplittableRandom;

/** The treatment of a rule's packets. The simulator draws from its own random streams instead of the given ones. */
public sealed interface PacketAction {
    record Drop() implements PacketAction {}

    record Reject() implements PacketAction {}

    record Hold() implements PacketAction {}

    record Delay(Duration latency, Duration jitter, SplittableRandom random) implements PacketAction {}

    record Lose(double share, SplittableRandom random) implements PacketAction {}

    record Duplicate(double share, SplittableRandom random) implements PacketAction {}

    record Throttle(int kilobytesPerSecond) implements PacketAction {}
}
