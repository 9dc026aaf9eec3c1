package hunt.signals;

import cluster.Node;
import deploy.AssertionFiles;
import deploy.Deployment;
import hunt.Counterexamples;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final Map<String, BooleanSupplier> excuses = new HashMap<>();

    private record Signal(Counterexample counterexample, BooleanSupplier excused) {}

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

    /** A panic is a fine way to refuse a failing disk: from now to the end of the round, provided that the fault hits. */
    public synchronized void diskIsAboutToFail(int node, BooleanSupplier hit) {
        read();
        excuses.merge(
                deployment.node(node).process().id(),
                hit,
                (earlier, later) -> () -> earlier.getAsBoolean() || later.getAsBoolean());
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
        found.forEach(it ->
                pending.add(new Signal(it, excuses.getOrDefault(it.symptom().node(), () -> false))));
    }

    /** Checks those since the last check. */
    public void check() {
        read();
        c.trail().forget();
        c.check(
                "server.reports-no-bug",
                take(reports),
                Counterexamples.none("no panic, data race or sanitizer report"));
        c.check("server.assertions-hold", take(assertions), Counterexamples.none("no failed assertion of the server"));
    }

    public void checkAtEnd() {
        signals.takeUnfinishedLines();
        check();
    }

    private synchronized List<Counterexample> take(List<Signal> pending) {
        List<Counterexample> unexcused = pending.stream()
                .filter(signal -> !signal.excused.getAsBoolean())
                .map(Signal::counterexample)
                .toList();
        pending.clear();
        return unexcused;
    }
}
