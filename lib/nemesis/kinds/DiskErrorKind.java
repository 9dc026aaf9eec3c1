package nemesis.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.DiskError;
import fault.Injected;
import java.time.Duration;
import kit.Case;
import kit.Patience;
import search.ScheduleStep;

/** One write or fsync fails. The server may exit then, and is started again afterwards. */
record DiskErrorKind(String call) implements DiskKind {
    private static final Duration START_LIMIT = Duration.ofSeconds(10);
    private static final Duration TIME_ON_CACHE = Duration.ofSeconds(1);

    @Override
    public String name() {
        return "fail-" + call;
    }

    @Override
    public String label() {
        return "disk error";
    }

    @Override
    public boolean isDefault() {
        return false;
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.process().mayExit();
        Injected armed = new DiskError(disk(deployment, step), call).in(c);
        return () -> {
            armed.undo();
            restart(deployment, node, () -> {});
            if (!damagesNode()) return;
            // the pages of a failed fsync stay in the cache, where the restarted server may take them for durable
            Patience.lastWhile(starting -> starting, START_LIMIT, () -> node.runs() && !node.isReady());
            if (node.process().runsFor(TIME_ON_CACHE)) restart(deployment, node, disk(deployment, step)::dropCache);
        };
    }

    private void restart(Deployment deployment, BreakableNode node, Runnable whileDown) {
        node.process().stopWithin(Duration.ZERO); // it may be exiting just now
        whileDown.run();
        node.launch();
        if (damagesNode() && deployment.ids().size() >= 3) node.process().mayExit();
    }

    @Override
    public String undoneBy() {
        return "restart";
    }

    /** The data of a failed fsync is lost, and leaves a hole in its file. */
    @Override
    public boolean damagesNode() {
        return call.equals("fsync");
    }

    @Override
    public boolean excusesCrash() {
        return true;
    }
}
