package fault.kinds;

import deploy.Deployment;
import fault.Fault;
import fault.Impact;
import fault.InlineFault;
import fault.Witness;
import fault.kinds.FaultSyntax.Aim;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import kit.Case;
import kit.simulated.SimulatedNetwork;
import search.Choices;
import search.Dice;
import search.ScheduleStep;

/** The connection that carries a node's n-th packet to another is held or delayed in that direction, or reset. */
final class ConnectionKind extends SimulatedKind {
    private static final int PACKET = 2;
    private static final int MICROS = 3;
    private static final String ALL = "all";
    private static final List<String> PACKETS = List.of("1", "1", "1", "2", "3", "4");
    private static final int ALL_PERCENT = 15;
    private static final List<String> DELAYS = List.of("1000", "10000", "100000", "1000000");

    enum Effect {
        HOLD("blackhole"),
        DELAY("blackhole"),
        RESET("cut");

        private final String plainKind;

        Effect(String plainKind) {
            this.plainKind = plainKind;
        }

        String faultName() {
            return "connection " + Choices.word(this);
        }
    }

    private final Effect effect;

    ConnectionKind(Effect effect) {
        super(describe(effect));
        this.effect = effect;
    }

    private static FaultDescription describe(Effect effect) {
        String name = "sim." + Choices.word(effect);
        Parameter packet = Parameter.positiveOrName("PACKET", word -> effect == Effect.HOLD && word.equals(ALL));
        FaultDescription form = effect == Effect.DELAY
                ? FaultDescription.onLinks(name, Aim.PAIR, packet, Parameter.positive("MICROS"))
                : FaultDescription.onLinks(name, Aim.PAIR, packet);
        FaultDescription fault = form.aimedFormOf(effect.plainKind)
                .labelled("partition", effect.faultName())
                .with(Trait.PARTITIONS);
        return effect == Effect.HOLD ? fault : fault.with(Trait.IN_BACKGROUND);
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        return super.unavailable(deployment, step).or(() -> {
            if (step.number(0) == step.number(1)) return Optional.of("it needs two different nodes");
            return Optional.of("the nodes have no hosts of their own").filter(_ -> !deployment.isOnPrivateNetwork());
        });
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        int from = dice.oneOf(targets);
        List<Integer> others =
                deployment.ids().stream().filter(id -> id != from).toList();
        int to = others.isEmpty() ? from : dice.oneOf(others);
        List<String> arguments = new ArrayList<>(List.of("" + from, "" + to));
        arguments.add(effect == Effect.HOLD && dice.chance(ALL_PERCENT) ? ALL : dice.oneOf(PACKETS));
        if (effect == Effect.DELAY) arguments.add(dice.oneOf(DELAYS));
        return List.of(new ScheduleStep(name(), arguments));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        SimulatedNetwork.Effect onAll = switch (effect) {
            case HOLD -> SimulatedNetwork.Effect.HOLD;
            case DELAY -> SimulatedNetwork.Effect.holdFor(Duration.of(step.number(MICROS), ChronoUnit.MICROS));
            case RESET -> SimulatedNetwork.Effect.RESET;
        };
        var aimed = step.arguments().get(PACKET).equals(ALL) ? onAll : onAll.onConnectionOf(step.number(PACKET));
        Supplier<SimulatedNetwork.Rule> rule = () ->
                SimulatedNetwork.apply(machine(deployment, step.number(0)), machine(deployment, step.number(1)), aimed);
        return FaultHandle.of(faultOf(step, rule).in(c));
    }

    /** Its witness is the simulator's count of packets. */
    private Fault faultOf(ScheduleStep step, Supplier<SimulatedNetwork.Rule> rule) {
        var applied = new AtomicReference<SimulatedNetwork.Rule>();
        Impact impact = () -> Optional.ofNullable(applied.get())
                .filter(it -> it.affected() == 0)
                .map(_ -> "its packet was not sent");
        return new InlineFault(effect.faultName(), step.number(0) + " to " + step.number(1), impact, () -> {
            applied.set(rule.get());
            return new Witness(
                    "the simulator awaits its packet", () -> applied.get().release() + " packets were affected");
        });
    }
}
