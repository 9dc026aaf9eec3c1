package fault;

import cluster.Node;
import cluster.NodeClock;
import cluster.ShortLivedPrograms;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kit.Case;
import kit.NoWitness;
import kit.Skipped;
import trace.clock.ClockSetting;

/**
 * The clock of a node is wrong, also after a start. Witnesses: the time that a process of it reads, when it asks by
 * itself, then and afterwards.
 *
 * @param ahead less than nothing for a clock that is behind
 * @param gain of each second from now on, such as 0.1; less than nothing for a clock that is slow
 * @param answers whether the node answers a request
 */
public record WrongClock(Node node, Duration ahead, double gain, BooleanSupplier answers) implements Fault {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @Override
    public String target() {
        return node.id();
    }

    @Override
    public Impact watch() {
        if (node.pid() <= 0) return Impact.CERTAIN; // inject() skips the case
        if (node.clock().coversNewPrograms()) return () -> ProcessState.outOfReach(node);
        var programs = new ShortLivedPrograms(node);
        return new Impact() {
            @Override
            public Optional<String> missed() {
                if (!programs.stop()) return ProcessState.outOfReach(node);
                return Optional.of("it started short-lived programs, which read the machine's clock before theirs can"
                        + " be set. Run them as long-lived workers");
            }

            /** No real machine has two clocks. */
            @Override
            public boolean missStopsCase() {
                return true;
            }
        };
    }

    @Override
    public Witness inject() {
        if (node.pid() <= 0)
            throw new Skipped("cannot set the clock of " + node.id() + ": this case did not start its process");
        if (ahead.isZero() && gain == 0) throw new NoWitness("a clock that is not wrong in any way is right");
        ClockSetting before = node.clock().set(ClockSetting.of(ahead, gain));
        return new Witness(read(), () -> {
            node.clock().set(before);
            String told = node.isAlive() ? read() : node.id() + " is gone";
            node.clock().restore();
            return told;
        });
    }

    /** Requests are what makes many a server ask for the time. */
    @SuppressWarnings("ReturnValueIgnored") // that the node was asked is enough
    private String read() {
        return Witness.of(
                        node.id() + " reads the clock that it was given",
                        LIMIT,
                        () -> node.clock().observe(answers::getAsBoolean),
                        NodeClock.Reading::isAsSet)
                .text();
    }

    @Override
    public Injected in(Case c) {
        if (WallClockWaits.count(node.pid()) > 0)
            c.doubtDeadlines(
                    "threads of the server wait until a time of day, which the kernel measures by the machine's clock");
        return Fault.super.in(c);
    }
}
