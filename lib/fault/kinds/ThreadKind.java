package fault.kinds;

import cluster.Node;
import deploy.Deployment;
import fault.Injected;
import fault.ThreadFault;
import java.util.Optional;
import kit.Case;
import search.ScheduleStep;

/** A fault on the threads of a simulated node. A server that survives pauses has to survive it, too. */
abstract class ThreadKind extends SimulatedKind {
    private record Handle(ThreadFault fault, Injected injected) implements FaultHandle {
        @Override
        public void undo() {
            injected.undo();
        }

        @Override
        public Optional<String> miss() {
            return injected.miss();
        }

        @Override
        public Optional<String> heldAt() {
            return fault.effect();
        }
    }

    ThreadKind(String name, FaultSyntax.Parameter... parameters) {
        super(FaultDescription.onNode(name, "resume", parameters)
                .aimedFormOf("pause")
                .labelled("pause")
                .with(Trait.ON_THREADS, Trait.IN_BACKGROUND));
    }

    abstract ThreadFault faultOn(Node node, ScheduleStep step);

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        ThreadFault fault = faultOn(deployment.node(step.number(0)).process(), step);
        return new Handle(fault, fault.in(c));
    }
}
