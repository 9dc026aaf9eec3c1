package links.netns;

import cluster.Machine;
import cluster.SimulatedMachine;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kit.simulated.Simulator;
import org.apache.commons.lang3.StringUtils;

/** A host of the simulator's network. */
final class SimulatedHost extends VirtualHost {
    private static final List<VirtualHost> OPEN = new CopyOnWriteArrayList<>();
    // the places of words in the replies "NAME ADDRESS IPV6_ADDRESS" and "PID ADDRESS PORT"
    private static final int ADDRESS = 1;
    private static final int PORT = 2;

    private final SimulatedMachine machine;
    private final Endpoint endpoint;

    private SimulatedHost(String nodeName) {
        super(nodeName);
        machine = SimulatedMachine.onOwnHost(nodeName);
        String[] reply = StringUtils.split(Simulator.ask("net add-host " + machine.name() + " " + name()));
        endpoint = new Endpoint(reply[ADDRESS], machine.name());
    }

    static VirtualHost create(String nodeName) {
        var host = new SimulatedHost(nodeName);
        OPEN.add(host);
        return host;
    }

    static List<VirtualHost> all() {
        return List.copyOf(OPEN);
    }

    @Override
    public Endpoint endpoint() {
        return endpoint;
    }

    @Override
    public Machine machine() {
        return machine;
    }

    @Override
    int connectionsFrom(VirtualHost other) {
        return Integer.parseInt(
                Simulator.ask("net connections " + other.endpoint().device() + " " + machine.name()));
    }

    @Override
    List<InetSocketAddress> listening() {
        return Simulator.ask("net listening " + machine.name())
                .lines()
                .map(StringUtils::split)
                .map(words ->
                        new InetSocketAddress(InetAddress.ofLiteral(words[ADDRESS]), Integer.parseInt(words[PORT])))
                .toList();
    }

    @Override
    public void close() {
        if (OPEN.remove(this)) Simulator.ask("net remove-host " + machine.name());
    }
}
