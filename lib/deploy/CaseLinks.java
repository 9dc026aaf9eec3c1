package deploy;

import cluster.Node;
import cluster.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import kit.Case;
import kit.NoWitness;
import links.Link;
import links.Links;
import links.Question;

/** The links that all deployments of a case share: one for each address of another node that a node was given. */
final class CaseLinks implements AutoCloseable {
    private final Case c;
    private final Map<String, Port> listening = new TreeMap<>();
    /** Ports of links that ended: nothing else of this machine shall answer where a node may still ask. */
    private final List<Port> ended = new ArrayList<>();

    private final List<Link> wanted = new ArrayList<>();
    private final Map<String, Node> nodesByName = new ConcurrentHashMap<>();
    private Links links;

    private CaseLinks(Case c) {
        this.c = c;
    }

    static synchronized CaseLinks of(Case c) {
        return c.open(CaseLinks.class).stream().findFirst().orElseGet(() -> c.closeAtEnd(new CaseLinks(c)));
    }

    /** {@code host:port} where one node finds another, which listens at {@code upstream}. */
    synchronized String between(String from, String to, String port, String upstream) {
        String name = from + "_" + to + "_" + port;
        return listening
                .computeIfAbsent(name, n -> {
                    Port own = Port.free();
                    wanted.add(new Link(name, from, to, port, own.address(), upstream, Question.HTTP));
                    return own;
                })
                .address();
    }

    void register(Node node) {
        nodesByName.put(node.id(), node);
    }

    /** Lets connections pass over those that were asked for since the last call. */
    synchronized void open() {
        if (wanted.isEmpty()) return;
        wanted.forEach(link -> listening.get(link.name()).release());
        if (links == null || links.isClosed())
            links = Links.open(c, wanted).connecting(nodesByName::get).requiringTraffic();
        else links.add(wanted);
        wanted.clear();
    }

    /** Ends all links from and to these nodes, so that the next ones of their names get links of their own. */
    synchronized void end(List<Node> processes) {
        if (links == null) return;
        List<String> nodes = processes.stream()
                .filter(node -> nodesByName.get(node.id()) == node)
                .map(Node::id)
                .toList();
        var gone = links.all().stream()
                .filter(l -> nodes.contains(l.from()) || nodes.contains(l.to()))
                .toList();
        links.remove(gone);
        gone.stream().map(link -> listening.remove(link.name())).forEach(ended::add);
        ended.forEach(Port::hold);
    }

    synchronized boolean exist() {
        return links != null;
    }

    synchronized Links links() {
        if (links == null)
            throw new NoWitness(
                    "there is nothing to cut: no node was given the address of another, as by {NAME} in YAML, or"
                            + " n.peer(2) or n.to(…) in Java");
        return links;
    }

    @Override
    public synchronized void close() {
        listening.values().forEach(Port::close);
        ended.forEach(Port::close);
    }
}
