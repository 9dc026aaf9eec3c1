package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.Injected;
import kit.Case;
import search.ScheduleStep;

/** Nothing more fits on the disk of a node. A server may exit then, and is started again afterwards. */
final class FullDiskKind extends DiskKind {

    /** It is on request, since few servers promise to recover from it without an operator. */
    FullDiskKind() {
        super(FaultDescription.onNode("full-disk", "free-disk")
                .with(Trait.ON_REQUEST, Trait.DISABLES_NODE, Trait.EXCUSES_CRASH));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.mayCrash();
        Injected full = node.fillDisk();
        return FaultHandle.of(full, () -> {
            full.undo();
            node.requireNoMemoryFault();
            node.launch();
        });
    }
}
