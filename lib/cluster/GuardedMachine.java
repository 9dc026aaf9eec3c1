package cluster;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A real machine whose programs start through a guard, which has the last word on their command. Internal. */
public record GuardedMachine(Machine machine, Consumer<ProcessBuilder> guard, boolean allowsMounts) implements Machine {
    @Override
    public void prepare(ProcessBuilder program, UnaryOperator<List<String>> withBootId) {
        machine.prepare(program, allowsMounts ? withBootId : UnaryOperator.identity());
        guard.accept(program);
    }

    @Override
    public void powerOff() {
        machine.powerOff();
    }

    @Override
    public ClockControl clockOf(Node node) {
        return machine.clockOf(node);
    }
}
