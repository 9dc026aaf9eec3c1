package links.netns;

import java.util.Locale;
import java.util.OptionalLong;
import kit.simulated.SimulatedNetwork;
import kit.simulated.SimulatedNetwork.Effect;

/** A rule of the simulator's network. */
final class SimulatedRule extends AppliedRule {
    private final SimulatedNetwork.Rule rule;
    /** Each fault sums up the counts of all earlier ones, so a final count is kept here. */
    private volatile OptionalLong finalCount = OptionalLong.empty();

    private SimulatedRule(SimulatedNetwork.Rule rule) {
        this.rule = rule;
    }

    static AppliedRule apply(PacketRule rule) {
        return new SimulatedRule(
                SimulatedNetwork.apply(node(rule.from()), node(rule.to()), packets(rule), effect(rule.action())));
    }

    private static String node(Endpoint end) {
        return end.equals(Endpoint.CLIENTS) ? SimulatedNetwork.CLIENTS : end.device();
    }

    private static String packets(PacketRule rule) {
        String traffic = rule.traffic().name().toLowerCase(Locale.ROOT);
        return rule.port().isPresent() ? traffic + ":" + rule.port().getAsInt() : traffic;
    }

    private static Effect effect(PacketAction action) {
        return switch (action) {
            case PacketAction.Drop _ -> Effect.DROP;
            case PacketAction.Reject _ -> Effect.REJECT;
            case PacketAction.Hold _ -> Effect.HOLD;
            case PacketAction.Delay it -> Effect.delay(it.latency(), it.jitter());
            case PacketAction.Lose it -> Effect.lose(it.share());
            case PacketAction.Duplicate it -> Effect.duplicate(it.share());
            case PacketAction.Throttle it -> Effect.throttle(it.kilobytesPerSecond());
        };
    }

    @Override
    public long affected() {
        return finalCount.orElseGet(rule::affected);
    }

    @Override
    void end() {
        if (finalCount.isEmpty()) finalCount = OptionalLong.of(rule.release());
    }
}
