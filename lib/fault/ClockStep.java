package fault;

import cluster.Node;
import cluster.NodeClock;
import java.time.Duration;

/**
 * The wall clock of a node is set forwards or back, as by an operator or by NTP. Steps add up, and none is undone.
 * The witness is the time that a process reads, if one asks for it just then.
 */
public record ClockStep(BreakableNode node, Duration step) implements Fault {
    @Override
    public String target() {
        return node.process().id();
    }

    @Override
    public Witness inject() {
        Node process = node.process();
        Duration ahead = process.clock().step(step);
        String effect = "the clock of " + process.id() + " is " + ahead.abs().toSeconds() + " s "
                + (ahead.isNegative() ? "behind" : "ahead");
        if (node.runs()) {
            NodeClock.Reading reading = process.clock().observe(node::isReady);
            if (reading.isAsSet()) effect += ": " + reading;
        }
        return new Witness(effect, () -> "the clock stays");
    }
}
