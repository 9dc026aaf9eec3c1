package links.netns;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kit.simulated.Simulator;

/** The hosts and packet rules of this JVM's private network: by Linux's namespaces, or by the simulator. */
public interface Fabric {
    static Fabric here() {
        return Simulator.isInside() ? SimulatedFabric.INSTANCE : NamespaceFabric.INSTANCE;
    }

    /** The reason for which this machine has no private network, with the remedy. */
    Optional<String> unavailable();

    /** Whether the case was started again in order to run on the private network. */
    boolean isEntered();

    /** The words before a command by which another terminal reaches the hosts. */
    Optional<String> commandToJoin();

    /** Creates a host for each of these nodes. All hosts reach each other, and resolve each other's names. */
    List<VirtualHost> createHosts(List<String> nodeNames);

    List<VirtualHost> hosts();

    /** A line for each host, as in {@code /etc/hosts}. */
    default String hostsFile() {
        return hosts().stream()
                .map(host -> host.endpoint().address() + " " + host.name() + "\n")
                .collect(Collectors.joining());
    }

    /** The rules are in force when this returns, or else it throws. The result has their order. */
    List<AppliedRule> apply(List<PacketRule> rules);

    void release(List<AppliedRule> rules);

    /** The router's name in witnesses, such as "the kernel". */
    String routerName();
}
