package systems.own;

import driver.NotTaken;
import java.time.Duration;
import kit.SetupError;
import workload.Connector;

/** Opens sessions for the workload runner. */
record SessionConnector<S extends Session<?>>(DrivenCluster<?, S> cluster) implements Connector<S> {
    @Override
    public S connect(int node) {
        return cluster.open(node);
    }

    /** A session limits each of its requests, and the turn of a case may have any number of them. */
    @Override
    public Duration timeout() {
        return NO_LIMIT;
    }

    /** A session wraps each failure of its driver, so any other exception is a programming error. */
    @Override
    public boolean isFatal(Throwable error) {
        return cluster.hasUnfinishedDriver() || !(error instanceof SetupError || error instanceof NotTaken);
    }
}
