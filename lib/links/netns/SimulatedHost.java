package links.netns;

import cluster.Machine;
import cluster.SimulatedMachine;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kit.simulated.SimulatedNetwork;

/** A host of the simulator's network. */
final class SimulatedHost extends VirtualHost {
    private static final List<VirtualHost> OPEN = new CopyOnWriteArrayList<>();

    private final SimulatedMachine machine;
    private final Endpoint endpoint;

    private SimulatedHost(String nodeName) {
        super(nodeName);
        machine = SimulatedMachine.onOwnHost(nodeName);
        endpoint = new Endpoint(SimulatedNetwork.addHost(machine.name(), name()), machine.name());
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
        return SimulatedNetwork.connections(other.endpoint().device(), machine.name());
    }

    @Override
    List<InetSocketAddress> listening() {
        return SimulatedNetwork.listening(machine.name());
    }

    @Override
    public void close() {
        if (OPEN.remove(this)) SimulatedNetwork.removeHost(machine.name());
    }
}
