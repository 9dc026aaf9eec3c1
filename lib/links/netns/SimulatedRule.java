package links.netns;

import java.util.Locale;
import java.util.OptionalLong;
import kit.simulated.Simulator;

/** A rule of the simulator's network. */
final class SimulatedRule extends AppliedRule {
    /** The simulator's name for the processes that belong to no node. */
    private static final String CLIENTS = "-";

    private final String id;
    /** Each fault sums up the counts of all earlier ones, so a final count is kept here. */
    private volatile OptionalLong finalCount = OptionalLong.empty();

    private SimulatedRule(String id) {
        this.id = id;
    }

    static AppliedRule apply(PacketRule rule) {
        return new SimulatedRule(Simulator.ask(String.join(
                " ", "net apply", node(rule.from()), node(rule.to()), packets(rule), effect(rule.action()))));
    }

    private static String node(Endpoint end) {
        return end.equals(Endpoint.CLIENTS) ? CLIENTS : end.device();
    }

    private static String packets(PacketRule rule) {
        String traffic = rule.traffic().name().toLowerCase(Locale.ROOT);
        return rule.port().isPresent() ? traffic + ":" + rule.port().getAsInt() : traffic;
    }

    private static String effect(PacketAction action) {
        return switch (action) {
            case PacketAction.Drop _ -> "drop";
            case PacketAction.Reject _ -> "reject";
            case PacketAction.Hold _ -> "hold";
            case PacketAction.Delay it ->
                "delay " + it.latency().toNanos() + " " + it.jitter().toNanos();
            case PacketAction.Lose it -> "lose " + it.share();
            case PacketAction.Duplicate it -> "duplicate " + it.share();
            case PacketAction.Throttle it -> "throttle " + it.kilobytesPerSecond();
        };
    }

    @Override
    public long affected() {
        return finalCount.orElseGet(() -> Long.parseLong(Simulator.ask("net affected " + id)));
    }

    @Override
    void end() {
        if (finalCount.isEmpty()) finalCount = OptionalLong.of(Long.parseLong(Simulator.ask("net release " + id)));
    }
}
