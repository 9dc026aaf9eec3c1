package nemesis.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.Injected;
import kit.Case;
import search.ScheduleStep;

/** Nothing more fits on the disk of a node. A server may exit then, and is started again afterwards. */
final class FullDiskKind implements DiskKind {

    @Override
    public String name() {
        return "full-disk";
    }

    /** Few servers promise to recover from it without an operator. */
    @Override
    public boolean isDefault() {
        return false;
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        Injected full = node.fillDisk();
        node.process().mayExit();
        return () -> {
            full.undo();
            node.launch();
        };
    }

    @Override
    public String undoneBy() {
        return "free-disk";
    }

    @Override
    public boolean excusesCrash() {
        return true;
    }
}
