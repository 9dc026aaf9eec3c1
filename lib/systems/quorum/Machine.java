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

    @Override
    public Duration stopLimit() {
        return stopLimit;
    }

    /** 1, 2, 3 and so on. */
    public int id() {
        return id;
    }

    @Override
    public String toString() {
        return "node " + id;
    }

    @Override
    protected String version() {
        return driver.runs(id);
    }
}
