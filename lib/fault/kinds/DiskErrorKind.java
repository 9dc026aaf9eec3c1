package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.DiskError;
import fault.Injected;
import java.time.Duration;
import kit.Case;
import kit.Patience;
import search.ScheduleStep;

/** One write or fsync fails. The server may exit then, and is started again afterwards. */
final class DiskErrorKind extends DiskKind {
    private static final Duration START_LIMIT = Duration.ofSeconds(10);
    private static final Duration TIME_ON_CACHE = Duration.ofSeconds(1);

    private final String call;

    DiskErrorKind(String call) {
        super(describe(call));
        this.call = call;
    }

    /** The data of a failed fsync is lost, and leaves a hole in its file. */
    private static FaultDescription describe(String call) {
        FaultDescription error = FaultDescription.untilRestart("fail-" + call)
                .labelled("disk error", "disk error")
                .with(Trait.ON_REQUEST, Trait.EXCUSES_CRASH);
        return call.equals("fsync") ? error.with(Trait.DAMAGES_NODE) : error;
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.mayCrash();
        Injected armed = new DiskError(disk(deployment, step), call).in(c);
        return FaultHandle.of(armed, () -> {
            armed.undo();
            node.requireNoMemoryFault();
            restart(deployment, node, () -> {});
            if (!has(Trait.DAMAGES_NODE)) return;
            // the pages of a failed fsync stay in the cache, where the restarted server may take them for durable
            Patience.lastWhile(starting -> starting, START_LIMIT, () -> node.runs() && !node.isReady());
            if (node.process().runsFor(TIME_ON_CACHE)) restart(deployment, node, disk(deployment, step)::dropCache);
        });
    }

    private void restart(Deployment deployment, BreakableNode node, Runnable whileDown) {
        node.process().stopWithin(Duration.ZERO); // it may be exiting just now
        whileDown.run();
        node.launch();
        if (has(Trait.DAMAGES_NODE) && deployment.ids().size() >= 3) node.mayCrash();
    }
}
