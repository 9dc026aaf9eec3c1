package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.Failpoint;
import fault.Injected;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Patience;
import probe.NodeProbe;
import search.ScheduleStep;

/** A thread is held at a function. Then its node is killed or loses power, or the thread continues. */
final class FailpointKind extends FaultKind {
    // the positions of the arguments of a step
    private static final int FUNCTION = FaultSyntax.POINT;
    private static final int CALL = 2;
    private static final int HOLD = 3;
    private static final List<Integer> HOLDS_MS = List.of(10, 150, 150, 150, 150, 300);
    /** The longest outlasts the fault that follows, and ends when it is undone. */
    private static final List<Integer> DELAYS_MS = List.of(5, 30, 150, 300, 5000);
    /** A shrunk schedule may recover at once, and would then hit only by luck. */
    private static final Duration MIN_ARMED = Duration.ofMillis(300);

    enum Effect {
        KILL("kill"),
        POWER_OFF("power-loss"),
        DELAY("pause");

        private final String plainKind;

        Effect(String plainKind) {
            this.plainKind = plainKind;
        }
    }

    private final Effect effect;

    FailpointKind(Effect effect) {
        super(describe(effect));
        this.effect = effect;
    }

    /** A result lists the failpoint under its own name, and its kill or power loss as an ordinary one. */
    private static FaultDescription describe(Effect effect) {
        Parameter[] parameters = {
            Parameter.positiveOrName("FUNCTION", _ -> true).drawnBy(_ -> NodeProbe.ANY),
            Parameter.positive("CALL"),
            Parameter.positive("MS").drawnFrom(effect == Effect.DELAY ? DELAYS_MS : HOLDS_MS)
        };
        FaultDescription ofEffect = switch (effect) {
            case KILL -> FaultDescription.untilRestart("kill-at", parameters);
            case POWER_OFF ->
                FaultDescription.untilRestart("power-off-at", parameters)
                        .with(Trait.LOSES_POWER, Trait.NEEDS_LOSSY_DISK);
            case DELAY -> FaultDescription.onNode("delay-at", "resume", parameters);
        };
        return ofEffect.aimedFormOf(effect.plainKind)
                .labelled(effect.plainKind.replace('-', ' '))
                .with(Trait.ON_REQUEST, Trait.NEEDS_PROBE, Trait.STRIKES_LATER, Trait.CHOOSES_POINT);
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        return Failpoint.unavailable(deployment.node(step.number(0)).process())
                .or(() -> has(Trait.NEEDS_LOSSY_DISK)
                        ? new PowerLossKind().unavailable(deployment, step)
                        : Optional.empty());
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        if (has(Trait.NEEDS_LOSSY_DISK)) PowerLossKind.requireOwnDisk(deployment, step);
        return new Armed(c, deployment, step);
    }

    private final class Armed implements FaultHandle {
        private final BreakableNode node;
        private final Failpoint failpoint;
        private final Injected injected;
        private final Patience armed;
        private volatile Optional<String> missOfEffect = Optional.empty();

        Armed(Case c, Deployment deployment, ScheduleStep step) {
            node = deployment.node(step.number(0));
            failpoint = new Failpoint(
                    node.process(),
                    step.arguments().get(FUNCTION),
                    step.number(CALL),
                    Duration.ofMillis(step.number(HOLD)),
                    () -> missOfEffect = strike(deployment, step.number(0)));
            injected = failpoint.in(c);
            armed = Patience.of(MIN_ARMED);
        }

        @Override
        public void undo() {
            Patience.lastWhile(Optional::isEmpty, armed::isOver, failpoint::hit);
            injected.undo();
            node.process().requireAlive(); // a crash during the hold is a finding
            if (!node.runs()) node.launch();
        }

        @Override
        public Optional<String> miss() {
            return injected.miss().or(() -> missOfEffect);
        }

        @Override
        public boolean hasStruck() {
            return effect == Effect.DELAY ? failpoint.hit().isPresent() : failpoint.isOver();
        }

        @Override
        public Optional<String> point() {
            return failpoint.hit();
        }

        @Override
        public Optional<String> heldAt() {
            return failpoint.location();
        }
    }

    /** Returns the reason if the effect missed. */
    private Optional<String> strike(Deployment deployment, int id) {
        BreakableNode node = deployment.node(id);
        if (effect == Effect.DELAY || !node.runs()) return Optional.empty();
        if (effect == Effect.KILL) node.kill();
        else if (!PowerLossKind.isSharedStorage(deployment, id)) node.losePower();
        else return Optional.of("node " + id + " kept its power: other nodes have begun to use its disk");
        return node.missOfLastEnd();
    }
}
