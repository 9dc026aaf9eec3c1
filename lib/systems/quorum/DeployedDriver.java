package systems.quorum;

import cluster.Node;
import deploy.Deployment;
import deploy.Network;
import java.nio.file.Path;
import java.util.List;
import kit.Case;
import kit.SetupError;
import links.Link;
import links.Links;

/** The driver of a product whose nodes elect a leader. Its constructor adds them to a deployment, and starts nothing. */
public abstract class DeployedDriver implements Processes {
    protected final Case c;
    protected final Deployment deployment;
    private Links links;

    protected DeployedDriver(Case c, Deployment deployment) {
        this.c = c;
        this.deployment = deployment;
    }

    /** The deployment of a driver; a new one for a driver that makes its processes by itself. */
    public static Deployment deploymentOf(Case c, Processes driver) {
        return driver instanceof DeployedDriver deployed ? deployed.deployment : Deployment.local(c);
    }

    protected final void openLinks(List<Link> wanted) {
        useLinks(Links.open(c, wanted));
    }

    protected final void useLinks(Links opened) {
        links = opened;
    }

    /** A file that stays beside the logs of the nodes. */
    protected final Path shown(String name) {
        return c.workspace().file("nodes").resolve(name);
    }

    @Override
    public Node process(int id) {
        return deployment.node(id).process();
    }

    public Links links() {
        if (links != null) return links;
        throw new SetupError(Network.NO_LINKS);
    }

    /** Closes the links. */
    public void ended() {
        if (links != null) links.close();
    }
}
