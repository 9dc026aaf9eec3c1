package systems.own;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import kit.Case;
import kit.Leftovers;
import kit.SetupError;
import kit.Skipped;
import kit.Unchecked;
import systems.quorum.Machine;

/** One node of a {@link DrivenCluster} or a {@link PlainCluster}. */
public final class DrivenNode extends Machine {
    private final OwnNodes own;
    private final String name;
    private final Duration startLimit;
    private final Set<Path> configuration;

    DrivenNode(Case c, OwnNodes own, int id, String name, Duration startLimit, Duration stopLimit) {
        super(c, own, id, stopLimit);
        this.own = own;
        this.name = name;
        this.startLimit = startLimit;
        configuration = Set.copyOf(files());
    }

    @Override
    protected boolean answers() {
        return runs() && own.view(id()).answered();
    }

    @Override
    public void awaitReady() {
        try {
            own.awaitAnswer(id(), startLimit);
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
        if (!own.isLocal()) throw new Skipped("only a local node can lose its data");
        kill();
        List<Path> data =
                files().stream().filter(file -> !configuration.contains(file)).toList();
        data.reversed().forEach(file -> Unchecked.run(() -> Files.delete(file)));
        c.trail().note(this + " lost " + data.size() + " files and folders");
        own.startsAnew(id());
    }

    private List<Path> files() {
        return Leftovers.tree(own.place(id()).folder()).toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
