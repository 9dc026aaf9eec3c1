package fault;

import cluster.Node;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kit.NoWitness;
import kit.Unchecked;
import kit.os.ProcessTable;

/** What the system says of a process: the witness of faults that end or stop one. */
final class ProcessState {
    private static final Duration SEEN_LIMIT = Duration.ofSeconds(5);
    /** A node that was paused or started has much to catch up with. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);
    private static final String STOPPED = "T";

    private ProcessState() {}

    /** Of a process that was ended, however: its pid is gone, and a start gives the node another one. */
    static Witness ended(Node node, long pid, BooleanSupplier answers) {
        return new Witness(run(pid) + " is " + Witness.of(run(pid) + " is gone", SEEN_LIMIT, () -> node.state(pid), ProcessTable.GONE::equals), () -> {
            if (!node.isAlive()) node.start();
            return replaced(node, pid, answers);
        });
    }

    /** Explains why signals and clocks do not reach the server of this node, if they do not. */
    static Optional<String> outOfReach(Node node) {
        if (!node.isServedByForeignProcess()) return Optional.empty();
        return Optional.of("its port belongs to a process that the case did not start, as behind docker run or"
            + " systemctl. Start the server itself, or use --on compose:FILE");
    }

    static String stopped(Node node, long pid) { return run(pid) + " is in state " + Witness.of(run(pid) + " is stopped", SEEN_LIMIT, () -> node.state(pid), STOPPED::equals); }

    /** It runs and answers; one that has ended meanwhile is not stopped any more, either. */
    static String resumed(Node node, long pid, Optional<BooleanSupplier> answers) {
        String state = Witness.of(run(pid) + " runs again", SEEN_LIMIT, () -> node.state(pid), s -> !s.equals(STOPPED));
        if (state.equals(ProcessTable.GONE)) return run(pid) + " is gone";
        return run(pid) + " is in state " + state + answers.map(it -> " and " + answers(node, it)).orElse("");
    }

    private static String replaced(Node node, long pid, BooleanSupplier answers) {
        String now = Witness.of(node.id() + " runs anew after " + run(pid), SEEN_LIMIT, () -> node.isAlive() ? "" + node.pid() : "none", p -> !p.equals("none") && !p.equals("" + pid));
        return run(Long.parseLong(now)) + " in place of " + Math.abs(pid) + ", and " + answers(node, answers);
    }

    /** A node that is no process of this machine has no pid; its runs are counted below 0. */
    private static String run(long pid) { return pid < 0 ? "run " + -pid : "pid " + pid; }

    /** A server that goes on and does not answer breaks more than the fault. */
    private static String answers(Node node, BooleanSupplier answers) {
        return Unchecked.reword(NoWitness.class, () -> Witness.of("it answers", ANSWER_LIMIT,
                () -> answer(node, answers), "it answers"::equals),
            e -> node.late(node.id() + ": " + e.getMessage()));
    }

    private static String answer(Node node, BooleanSupplier answers) {
        node.requireAlive();
        return answers.getAsBoolean() ? "it answers" : "no answer";
    }
}
