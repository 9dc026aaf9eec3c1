package links.netns;

import java.util.function.Consumer;

/** Applies an effect to the selected packets of one direction, and counts those that it has affected. */
final class RouterRule extends AppliedRule {
    private final String selector;
    private final int source;
    private final int destination;
    private final PacketRule rule;
    private final PacketEffect effect;
    private long affected;
    private boolean ended;

    RouterRule(PacketRule rule) {
        this.rule = rule;
        selector = "iif " + rule.from().device() + " to " + rule.to().address();
        source = rule.from().number();
        destination = rule.to().number();
        effect = PacketEffects.of(rule.action());
    }

    /** Its direction, as {@code ip rule} takes it. */
    String selector() {
        return selector;
    }

    boolean matches(Packet packet) {
        return packet.source() == source && packet.destination() == destination && selects(packet);
    }

    private boolean selects(Packet packet) {
        if (rule.port().isPresent() && !packet.usesPort(rule.port().getAsInt())) return false;
        return switch (rule.traffic()) {
            case ALL -> true;
            case REQUESTS -> !packet.isReply();
            case REPLIES -> packet.isReply();
        };
    }

    synchronized void apply(Packet packet, Consumer<Packet> onward) {
        if (ended) onward.accept(packet);
        else if (effect.apply(packet, onward)) affected++;
    }

    @Override
    synchronized void end() {
        ended = true;
        effect.end();
    }

    @Override
    public synchronized long affected() {
        return affected;
    }
}
