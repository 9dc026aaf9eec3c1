package hunt.signals;

import cluster.Node;
import deploy.AssertionFiles;
import deploy.Deployment;
import hunt.Counterexamples;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import kit.Case;
import kit.Counterexample;

/** Collects and checks the {@link ServerSignals} of one cluster. */
public final class SignalCheck {
    private final Case c;
    private final Deployment deployment;
    private final AssertionFiles assertionFiles;
    private final BiConsumer<String, Boolean> reached;
    private final ServerSignals signals = new ServerSignals();
    private final List<Signal> reports = new ArrayList<>();
    private final List<Signal> assertions = new ArrayList<>();
    private final List<Excuse> excuses = new ArrayList<>();
    private boolean hasExcusedAssertion;

    /** Whether its fault has hit is known only later. */
    private record Excuse(String node, DiskExcuse kind, BooleanSupplier hit) {
        boolean covers(Counterexample signal) {
            return node.equals(signal.symptom().node()) && kind.explains(signal) && hit.getAsBoolean();
        }
    }

    /** It has the excuses that were in effect when it was read. */
    private record Signal(Counterexample counterexample, List<Excuse> excuses) {
        boolean isExcused() {
            return excuses.stream().anyMatch(it -> it.covers(counterexample));
        }
    }

    /** The listener learns of each assertion whether it was satisfied. */
    public SignalCheck(
            Case c, Deployment deployment, AssertionFiles assertionFiles, BiConsumer<String, Boolean> reached) {
        this.c = c;
        this.deployment = deployment;
        this.assertionFiles = assertionFiles;
        this.reached = reached;
        // a start may truncate the log
        deployment.nodes().forEach(node -> node.process().beforeEachStart(() -> readLog(node.process())));
        deployment
                .processes()
                .forEach(node -> node.beforeEachStart(() -> assertionFiles.forgetEmptyFilesOf(node.id())));
    }

    public synchronized void roundBegins() {
        read();
        excuses.clear();
    }

    /**
     * A panic is a fine way to refuse a failing disk, provided that the fault hits. The excuse for damage lasts to the
     * end of the round.
     */
    public synchronized void diskIsAboutToFail(int node, DiskExcuse kind, BooleanSupplier hit) {
        read();
        excuses.add(new Excuse(deployment.node(node).process().id(), kind, hit));
    }

    /** Calls fail no longer, and the node has been started anew. */
    public synchronized void diskWorksAgain(int node) {
        read();
        String id = deployment.node(node).process().id();
        excuses.removeIf(excuse -> excuse.node.equals(id) && excuse.kind == DiskExcuse.FAILED_CALL);
    }

    public synchronized void read() {
        deployment.nodes().forEach(node -> readLog(node.process()));
        assertionFiles
                .nodesByFile()
                .forEach((file, node) -> add(assertions, signals.newFailedAssertions(node, file, reached)));
    }

    private synchronized void readLog(Node node) {
        add(reports, signals.newReports(node.id(), node.log()));
    }

    private void add(List<Signal> pending, List<Counterexample> found) {
        found.forEach(it -> pending.add(new Signal(it, List.copyOf(excuses))));
    }

    /** Checks those since the last check. */
    public void check() {
        read();
        c.trail().forget();
        c.check(
                ServerSignals.REPORTS_NO_BUG,
                take(reports),
                Counterexamples.none("no panic, data race or sanitizer report"));
        c.check(
                ServerSignals.ASSERTIONS_HOLD,
                take(assertions),
                Counterexamples.none("no failed assertion of the server"));
    }

    public void checkAtEnd() {
        signals.takeUnfinishedLines();
        check();
    }

    /** An SDK reports only the first failure of an assertion, so a process with an excused one hides the next. */
    public synchronized boolean hasExcusedAssertion() {
        return hasExcusedAssertion;
    }

    private synchronized List<Counterexample> take(List<Signal> pending) {
        hasExcusedAssertion |= assertions.stream().anyMatch(Signal::isExcused);
        List<Counterexample> unexcused = pending.stream()
                .filter(signal -> !signal.isExcused())
                .map(Signal::counterexample)
                .toList();
        pending.clear();
        return unexcused;
    }
}
