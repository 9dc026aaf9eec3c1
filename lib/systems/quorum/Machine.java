package systems.quorum;

import fault.BreakableNode;
import java.time.Duration;
import kit.Case;

/** One node of a cluster, whatever it stores: cases break its process and its machine, and change its release. */
public abstract class Machine extends BreakableNode {
    private final Processes driver;
    private final int id;
    private final Duration stopLimit;

    /** @param stopLimit in which it ends in good order, unless its driver says otherwise */
    protected Machine(Case c, Processes driver, int id, Duration stopLimit) {
        super(c, driver.process(id));
        this.driver = driver;
        this.id = id;
        this.stopLimit = driver.longestStop(stopLimit);
    }

    /** Whether it answers a request now. */
    @Override
    protected abstract boolean answers();

    /** In which it ends in good order. */
    public Duration stopLimit() {
        return stopLimit;
    }

    /** After a start. */
    protected abstract void awaitAnswer();

    /** 1, 2, 3 and so on. */
    public int id() {
        return id;
    }

    /** Starts the process again as {@link #relaunch} does, and waits until it answers. */
    public void restart() {
        launch();
        awaitAnswer();
    }

    /** As {@link #restart}, without the wait: for nodes that need each other. */
    public void launch() {
        relaunch();
    }

    @Override
    public String toString() {
        return "node " + id;
    }

    /** Ends it in good order, starts it again as the release that is judged, with the same data, and waits until it answers. Of a cluster {@code upgradable()}. */
    public void upgrade() {
        upgrade(stopLimit, () -> driver.runs(id));
        awaitAnswer();
    }

    /** As {@link #upgrade}, back to the release before. */
    public void downgrade() {
        downgrade(stopLimit, () -> driver.runs(id));
        awaitAnswer();
    }
}
