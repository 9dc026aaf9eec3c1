package systems.own;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kit.Leftovers;
import kit.SetupError;
import kit.Skipped;
import kit.Unchecked;
import systems.quorum.Machine;

/** One node of a {@link DrivenCluster}. */
public final class DrivenNode extends Machine {
    private final DrivenCluster<?, ?> cluster;
    private final Set<Path> configuration;

    DrivenNode(DrivenCluster<?, ?> cluster, int id) {
        super(cluster.c, cluster.own, id, cluster.seconds(30));
        this.cluster = cluster;
        configuration = Set.copyOf(files());
    }

    @Override
    protected boolean answers() {
        return runs() && cluster.own.view(id()).answered();
    }

    @Override
    protected void awaitAnswer() {
        try {
            cluster.own.awaitAnswer(id(), cluster.bound());
        } catch (DriverCheck.Wrong e) {
            throw SetupError.ofServer("cluster.answers-in-time", e.getMessage(), "");
        }
        isBack();
    }

    /** SIGTERM, and time to end in good order. */
    public void stop() {
        stopWithin(stopLimit());
    }

    /** Kills it and deletes all that it wrote, as when a container without a volume is replaced. */
    public void loseData() {
        if (!cluster.deployment().site().isLocal()) throw new Skipped("only a local node can lose its data");
        kill();
        List<Path> data =
                files().stream().filter(file -> !configuration.contains(file)).toList();
        data.reversed().forEach(file -> Unchecked.run(() -> Files.delete(file)));
        c.trail().note(this + " lost " + data.size() + " files and folders");
        cluster.own.startsAnew(id());
    }

    private List<Path> files() {
        return Leftovers.tree(cluster.own.place(id()).folder()).toList();
    }

    @Override
    public String toString() {
        return process().id();
    }
}
