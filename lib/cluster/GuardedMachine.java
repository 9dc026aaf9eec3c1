package cluster;

import java.util.function.Consumer;

/** A real machine whose programs start through a guard, which has the last word on their command. Internal. */
public record GuardedMachine(Machine machine, Consumer<ProcessBuilder> guard) implements Machine {
    @Override
    public void prepare(ProcessBuilder program) {
        machine.prepare(program);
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
