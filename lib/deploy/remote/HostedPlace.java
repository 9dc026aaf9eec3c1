package deploy.remote;

import deploy.NodeContext;
import driver.Certificate;
import java.nio.file.Path;
import java.util.List;
import kit.Case;
import kit.Skipped;
import search.Choices;

/** The place of a node that the driver does not start. Addresses of {@code --at} go before the node's own. */
class HostedPlace implements NodeContext {
    private final HostedNode node;
    private final Case c;

    HostedPlace(HostedNode node) {
        this.node = node;
        c = node.plan.c();
    }

    @Override
    public int id() {
        return node.number;
    }

    @Override
    public Path folder() {
        return c.workspace().newDataFolder(node.id());
    }

    @Override
    public String at(String port) {
        if (node.plan.isPeerPort(port)) return peer(id(), port);
        node.plan.requirePort(port);
        return c.options().at().isEmpty() ? node.at(port) : GivenAddresses.given(node.plan, id(), port);
    }

    @Override
    public String name() {
        return node.id();
    }

    @Override
    public String address() {
        return at(node.plan.clientPort());
    }

    @Override
    public String hostName() {
        return hostOf(node.plan.clientPort());
    }

    @Override
    public String reach(int other, String port) {
        throw notStarted("reach()");
    }

    @Override
    public String shipped(Path file) {
        throw notStarted("shipped()");
    }

    @Override
    public String program(String usual) {
        return usual;
    }

    @Override
    public List<String> java() {
        throw notStarted("java()");
    }

    @Override
    public String peer(int other, String port) {
        throw notStarted("peer()");
    }

    @Override
    public Path hosts() {
        throw notStarted("hosts()");
    }

    @Override
    public Certificate certificate() {
        throw new Skipped("certificates are for local processes only");
    }

    @Override
    public String secret(String variable) {
        return c.options().secret(variable);
    }

    private static IllegalStateException notStarted(String method) {
        return new IllegalStateException(method + " is for command(), which does not start this node");
    }

    @Override
    public String choose(String name, String... values) {
        return node.plan.deployment().choices().choose(name, values);
    }

    @Override
    public boolean isHunted() {
        return Choices.isHunt(c);
    }
}
