package simulation.net;

import java.util.function.Consumer;

/** Limits an effect to the flow of the n-th packet with data, from that packet on. */
public final class OneConnection implements Effect {
    private final Effect effect;
    private int packetsLeft;
    private Flow chosen;

    public OneConnection(int packet, Effect effect) {
        if (packet < 1) throw new IllegalArgumentException("packets are counted from 1");
        this.effect = effect;
        packetsLeft = packet;
    }

    @Override
    public boolean apply(Packet packet, Consumer<Packet> onward) {
        Flow flow = packet.route().flow();
        if (chosen == null && packet.data().length > 0 && --packetsLeft == 0) chosen = flow;
        if (flow.equals(chosen)) return effect.apply(packet, onward);
        onward.accept(packet);
        return false;
    }

    @Override
    public void end() {
        effect.end();
    }
}
