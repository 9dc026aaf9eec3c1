package systems.quorum;

import cluster.Node;
import deploy.Addresses;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.Case;
import links.Link;
import links.Links;

/** The addresses and processes of a cluster. The constructor of its driver prepares them, and starts nothing. */
public abstract class DeployedDriver implements Processes {
    protected final Case c;
    protected final Addresses addresses;
    protected final Map<Integer, Node> nodes = new TreeMap<>();

    protected DeployedDriver(Case c, Addresses addresses) {
        this.c = c;
        this.addresses = c.closeAtEnd(addresses);
    }

    protected final void openLinks(List<Link> wanted) {
        addresses.carriedBy(Links.open(c, wanted));
    }

    /** A file that stays beside the logs of the nodes. */
    protected final Path shown(String name) {
        return c.workspace().file("nodes").resolve(name);
    }

    @Override
    public Node process(int id) {
        return nodes.get(id);
    }

    public Links links() {
        return addresses.links();
    }

    /** Gives back links and ports. */
    public void ended() {
        addresses.close();
    }
}
