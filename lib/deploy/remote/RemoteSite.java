package deploy.remote;

import driver.Server;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import kit.Case;
import kit.Skipped;

/** The place of nodes that are no processes of this JVM: those of {@code --on} and {@code --at}. */
public abstract class RemoteSite implements AutoCloseable {
    final Case c;
    final Host local;

    RemoteSite(Case c) {
        this.c = c;
        local = c.closeAtEnd(Host.local());
    }

    /** Looked at once a case, without a change. Empty where nodes are local processes. */
    public static Optional<RemoteSite> of(Case c) {
        return c.open(RemoteSite.class).stream().findFirst().or(() -> named(c).map(c::closeAtEnd));
    }

    private static Optional<RemoteSite> named(Case c) {
        return c.options()
                .on()
                .<RemoteSite>map(on -> switch (on.way()) {
                    case "ssh" -> new SshHosts(c, on);
                    case "compose" -> new ComposeProject(c, on);
                    default -> new StatefulSet(c, on);
                })
                .or(() -> c.options().at().isEmpty() ? Optional.empty() : Optional.of(new GivenAddresses(c)));
    }

    /** The nodes that a case gets when it asks for these. */
    public List<Integer> ids(List<Integer> wanted) {
        return IntStream.rangeClosed(1, size()).boxed().toList();
    }

    abstract int size();

    /** Whether a cluster of so many nodes can be had here. */
    public boolean gives(int nodes) {
        return nodes == size();
    }

    /** Whether the cluster was there before the case, so that its data must stay. */
    public boolean isJoined() {
        return true;
    }

    /** Skips a case that cuts links where a host cannot do so, before anything is copied to it or started there. */
    public void requireCuts() {}

    /** Prepares the nodes of one cluster, in the order of their ids. */
    public abstract List<? extends HostedNode> nodes(Plan plan);

    /**
     * The cluster that a case asks for.
     *
     * @param libraries the driver's class path
     * @param wanted how many nodes the case counts on
     * @param serves whether the node with this id answers now
     */
    public record Plan(
            Case c,
            Server server,
            String libraries,
            String prefix,
            List<Integer> ids,
            int wanted,
            IntPredicate serves) {
        String name(int id) {
            return prefix + "n" + id;
        }

        /** Skips a case that breaks a cluster of another size: its idea of a majority would be wrong. */
        void requireSize() {
            if (wanted != ids.size())
                throw new Skipped("the case breaks a cluster of " + wanted + " nodes, and this one has " + ids.size());
        }
    }

    @Override
    public void close() {
        local.close();
    }
}
