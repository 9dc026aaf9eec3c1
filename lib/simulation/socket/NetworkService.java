package simulation.socket;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import simulation.kernel.ControlService;
import simulation.kernel.NotRestorable;
import simulation.kernel.SimThread;
import simulation.net.Host;
import simulation.net.ListenerWait;
import simulation.net.Network;
import simulation.net.Rule;
import simulation.net.TcpState;

/**
 * The control service {@code net}. The node {@code -} stands for the clients.
 *
 * <pre>
 * add-host NODE [NAME]           its name, IPv4 and IPv6 address
 * remove-host NODE
 * power-off NODE                 before its processes are killed
 * power-on NODE                  before they start again
 * await-listeners FROM TO        before a quick restart; see {@link ListenerWait}
 * apply FROM TO PACKETS EFFECT   the rule's id; see {@link RuleSyntax}
 * release ID, affected ID        the number of affected packets
 * rules                          the ids in force
 * connections FROM TO            the number of established connections
 * listening NODE                 a line "PID ADDRESS PORT" for each socket
 * </pre>
 */
final class NetworkService implements ControlService {
    private final Network network;
    /** The index is the id. Released rules stay, for their counts. */
    private final List<Rule> rules = new ArrayList<>();

    NetworkService(Network network) {
        this.network = network;
    }

    @Override
    public String answer(SimThread caller, String verb, String arguments) {
        var words = new Words(arguments);
        return switch (verb) {
            case "add-host" -> addHost(words);
            case "remove-host" -> change(network::removeHost, words);
            case "power-off" -> change(network::powerOff, words);
            case "power-on" -> change(network::powerOn, words);
            case "await-listeners" -> awaitListeners(words.node(), words);
            case "apply" -> apply(RuleSyntax.parse(network, words));
            case "release" -> release(rule(words));
            case "affected" -> String.valueOf(rule(words).affected());
            case "rules" -> idsInForce();
            case "connections" -> String.valueOf(network.connections(words.node(), words.node()));
            case "listening" -> listening(words.node());
            default -> throw new IllegalArgumentException("the network has no verb '" + verb + "'");
        };
    }

    private String addHost(Words words) {
        String node = words.node();
        String name = words.hasNext()
                ? words.next("a name")
                : node.replaceAll("[^A-Za-z0-9]+", "-").replaceAll("^-|-$", "");
        words.requireEnd();
        Host host = network.addHost(node, name);
        return host.name() + " " + host.v4() + " " + host.v6();
    }

    private static String change(Consumer<String> action, Words words) {
        String node = words.node();
        words.requireEnd();
        action.accept(node);
        return "";
    }

    private String awaitListeners(String from, Words words) {
        return change(to -> ListenerWait.begin(network, from, to), words);
    }

    private String apply(Rule rule) {
        network.router().apply(rule);
        rules.add(rule);
        return String.valueOf(rules.size() - 1);
    }

    private String release(Rule rule) {
        network.router().release(rule);
        return String.valueOf(rule.affected());
    }

    private Rule rule(Words words) {
        int id = words.next("the id of a rule", Integer::parseInt);
        words.requireEnd();
        if (id < 0 || id >= rules.size()) throw new IllegalArgumentException("there is no rule " + id);
        return rules.get(id);
    }

    private String idsInForce() {
        return IntStream.range(0, rules.size())
                .filter(id -> !rules.get(id).hasEnded())
                .mapToObj(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    private String listening(String node) {
        return network.hostOf(node).tcpSockets().stream()
                .filter(socket -> socket.state() == TcpState.LISTEN
                        && socket.owner().node().equals(node))
                .map(socket -> socket.owner().pid() + " " + socket.local().address() + " "
                        + socket.local().port())
                .collect(Collectors.joining("\n"));
    }

    /** A run from a checkpoint has a new network. */
    void requireUnchanged() {
        if (!idsInForce().isEmpty()) throw new NotRestorable("a network fault is in force");
        if (network.hosts().size() > 1)
            throw new NotRestorable("the host " + network.hosts().getLast().name() + " exists");
    }
}
