package nemesis.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.Failpoint;
import fault.Injected;
import fault.MissedFaults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import kit.Case;
import kit.Patience;
import probe.NodeProbe;
import search.Choices;
import search.Dice;
import search.ScheduleStep;

/** A thread is held at a function. Then its node is killed or loses power, or the thread continues. */
public record FailpointKind(Effect effect) implements FaultKind {
    // the positions of the arguments of a step
    private static final int FUNCTION = ArmedFault.POINT;
    private static final int CALL = 2;
    private static final int HOLD = 3;
    private static final List<Integer> HOLDS_MS = List.of(10, 150, 150, 150, 150, 300);
    /** The longest outlasts the fault that follows, and ends when it is undone. */
    private static final List<Integer> DELAYS_MS = List.of(5, 30, 150, 300, 5000);
    /** A shrunk schedule may recover at once, and would then hit only by luck. */
    private static final Duration MIN_ARMED = Duration.ofMillis(300);

    public enum Effect {
        KILL("kill"),
        POWER_OFF("power-loss"),
        DELAY("pause");

        private final String plainKind;

        Effect(String plainKind) {
            this.plainKind = plainKind;
        }
    }

    @Override
    public String name() {
        return Choices.word(effect) + "-at";
    }

    @Override
    public List<String> parameters() {
        return List.of("FUNCTION", "CALL", "MS");
    }

    @Override
    public boolean isName(int argument, String word) {
        return argument == FUNCTION;
    }

    @Override
    public String label() {
        return FaultKinds.named(effect.plainKind).label();
    }

    @Override
    public Optional<String> plainKind() {
        return Optional.of(effect.plainKind);
    }

    @Override
    public boolean needsProbe() {
        return true;
    }

    /** A result lists the failpoint under its own name, and its kill or power loss as an ordinary one. */
    @Override
    public Set<String> faultNames() {
        return Set.of();
    }

    @Override
    public boolean isDefault() {
        return false;
    }

    @Override
    public boolean disablesNode() {
        return effect != Effect.DELAY;
    }

    @Override
    public boolean needsLossyDisk() {
        return effect == Effect.POWER_OFF;
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        return Failpoint.unavailable(deployment.node(step.number(0)).process())
                .or(() -> needsLossyDisk() ? new PowerLossKind().unavailable(deployment, step) : Optional.empty());
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(new ScheduleStep(
                name(),
                List.of(
                        "" + dice.oneOf(targets),
                        NodeProbe.ANY,
                        "1",
                        "" + dice.oneOf(disablesNode() ? HOLDS_MS : DELAYS_MS))));
    }

    @Override
    public ArmedFault apply(Case c, Deployment deployment, ScheduleStep step) {
        if (needsLossyDisk()) PowerLossKind.requireOwnDisk(deployment, step);
        BreakableNode node = deployment.node(step.number(0));
        Duration hold = Duration.ofMillis(step.number(HOLD));
        var failpoint = new Failpoint(
                node.process(),
                step.arguments().get(FUNCTION),
                step.number(CALL),
                hold,
                () -> strike(c, deployment, step.number(0)));
        Injected injected = failpoint.in(c);
        var armed = Patience.of(MIN_ARMED);
        BooleanSupplier struck =
                disablesNode() ? failpoint::isOver : () -> failpoint.hit().isPresent();
        return new ArmedFault(struck, failpoint::hit, failpoint::place, () -> {
            Patience.lastWhile(Optional::isEmpty, armed::isOver, failpoint::hit);
            injected.undo();
            node.process().requireAlive(); // a crash during the hold is a finding
            if (!node.runs()) node.launch();
        });
    }

    private void strike(Case c, Deployment deployment, int id) {
        BreakableNode node = deployment.node(id);
        if (effect == Effect.DELAY || !node.runs()) return;
        if (effect == Effect.KILL) node.kill();
        else if (!PowerLossKind.isSharedStorage(deployment, id)) node.losePower();
        else MissedFaults.report(c, "node " + id + " kept its power: other nodes have begun to use its disk");
    }

    @Override
    public String undoneBy() {
        return disablesNode() ? "restart" : "resume";
    }
}
