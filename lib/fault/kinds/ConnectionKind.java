package fault.kinds;

import deploy.Deployment;
import fault.Fault;
import fault.Impact;
import fault.Witness;
import fault.kinds.FaultSyntax.Aim;
import fault.kinds.FaultSyntax.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kit.Case;
import kit.simulated.Simulator;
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
        HOLD("hold", "blackhole"),
        DELAY("hold-for", "blackhole"),
        RESET("reset", "cut");

        private final String inSimulator;
        private final String plainKind;

        Effect(String inSimulator, String plainKind) {
            this.inSimulator = inSimulator;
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
        String packet = step.arguments().get(PACKET);
        String action = packet.equals(ALL) ? effect.inSimulator : "connection " + packet + " " + effect.inSimulator;
        if (effect == Effect.DELAY) action += " " + TimeUnit.MICROSECONDS.toNanos(step.number(MICROS));
        String rule =
                machine(deployment, step.number(0)) + " " + machine(deployment, step.number(1)) + " all " + action;
        return FaultHandle.of(new RuleFault(step, rule).in(c));
    }

    /** Its witness is the simulator's count of packets. */
    private final class RuleFault implements Fault {
        private final ScheduleStep step;
        private final String rule;
        private Optional<String> id = Optional.empty();

        RuleFault(ScheduleStep step, String rule) {
            this.step = step;
            this.rule = rule;
        }

        @Override
        public String name() {
            return effect.faultName();
        }

        @Override
        public String target() {
            return step.number(0) + " to " + step.number(1);
        }

        @Override
        public Impact watch() {
            return () -> id.filter(it -> Long.parseLong(Simulator.ask("net affected " + it)) == 0)
                    .map(_ -> "its packet was not sent");
        }

        @Override
        public Witness inject() {
            id = Optional.of(Simulator.ask("net apply " + rule));
            return new Witness(
                    "the simulator awaits its packet",
                    () -> Simulator.ask("net release " + id.orElseThrow()) + " packets were affected");
        }
    }
}
