package netns;

import java.util.function.Consumer;
import java.util.function.Predicate;

/** Applies an effect to the selected packets of one direction, and counts those that it has affected. */
public final class PacketRule {
    private final String selector;
    private final int source;
    private final int destination;
    private final Predicate<Packet> selected;
    private final PacketEffect effect;
    private long affected;
    private boolean ended;

    public PacketRule(Endpoint from, Endpoint to, Predicate<Packet> selected, PacketEffect effect) {
        selector = "iif " + from.device() + " to " + to.address();
        source = from.number();
        destination = to.number();
        this.selected = selected;
        this.effect = effect;
    }

    /** Its direction, as {@code ip rule} takes it. */
    String selector() {
        return selector;
    }

    boolean matches(Packet packet) {
        return packet.source() == source && packet.destination() == destination && selected.test(packet);
    }

    synchronized void apply(Packet packet, Consumer<Packet> onward) {
        if (ended) onward.accept(packet);
        else if (effect.apply(packet, onward)) affected++;
    }

    synchronized void end() {
        ended = true;
        effect.end();
    }

    public synchronized long affected() {
        return affected;
    }
}
