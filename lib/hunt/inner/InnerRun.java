package hunt.inner;

import com.google.common.collect.Sets;
import hunt.Target;
import hunt.clusters.ClusterRun;
import hunt.clusters.Clusters;
import hunt.clusters.Findings;
import hunt.clusters.Occurrence;
import hunt.clusters.ReplayedFaults;
import hunt.corpus.Explored;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.coverage.RunCoverage;
import hunt.execution.StepGate;
import hunt.planning.SimulatedRuns;
import hunt.runs.Order;
import hunt.runs.RunReport;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import kit.Case;
import kit.CaseTally;
import kit.Inconclusive;
import kit.SplitCase;
import kit.Unchecked;
import kit.UsageError;
import kit.Verdict;
import kit.cleanup.SharedProcesses;
import kit.simulated.Simulator;
import kit.text.Json;
import kit.verdict.CaseStack;
import kit.verdict.Ending;
import probe.FunctionCoverage;

/** A hunt as the simulated JVM sees it: the warm-up, a checkpoint, and one order. */
public final class InnerRun {
    /** The control service, with its verbs. */
    public static final String SERVICE = "hunt";

    public static final String BEGIN = "begin";

    /** Carries a {@link RunReport}. After the checkpoint, it ends the simulation. */
    public static final String REPORT = "report";

    private final Case c;
    private final Clusters clusters;
    private final SimulatedRuns draws;
    private final List<Occurrence> occurrences = new ArrayList<>();
    private Coverage coverage = new Coverage(new Pace());
    private Explored learnt = Explored.NOTHING;
    private ReplayedFaults.Hits hits = ReplayedFaults.Hits.NONE;

    private InnerRun(Case c, Clusters clusters) {
        this.c = c;
        this.clusters = clusters;
        draws = new SimulatedRuns(c, clusters);
    }

    /** Lets the outer JVM know that the case hunts. */
    public static InnerRun begin(Case c, Clusters clusters, Findings findings) {
        if (c.context().find(InnerRun.class).isPresent())
            throw new UsageError("a simulated case can hunt only once: give each hunt a case of its own");
        Simulator.ask(SERVICE + " " + BEGIN);
        StepGate.use();
        var run = new InnerRun(c, clusters);
        c.context().bind(InnerRun.class, run);
        findings.passOnTo(run.occurrences::add);
        return run;
    }

    /** Returns only for {@link Order#END}. */
    public void warmUpAndFollowOrder() {
        warmUp();
        Order order = parse(Simulator.checkpoint());
        if (order.kind() == Order.Kind.END) return;
        SplitCase.reseed(c, order.seed());
        clusters.probes.reseed(order.seed());
        List<RunReport.Problem> problems = new ArrayList<>();
        try {
            if (order.kind() == Order.Kind.DRAW) draw(order);
            else replay(order.script());
        } catch (RuntimeException e) {
            Ending ending =
                    Ending.by(e, c.header().id(), new CaseStack(c.header().file()));
            boolean isUnfit = order.kind() == Order.Kind.SCRIPT && e instanceof UsageError;
            problems.add(new RunReport.Problem(isUnfit ? Verdict.SKIP : ending.verdict(), ending.reason()));
        }
        report(RunReport.NO_FUNCTIONS, problems);
    }

    /** Leaves no server, file or garbage, since each run would need a copy of them. */
    private void warmUp() {
        Set<ProcessHandle> ofCase = SharedProcesses.running();
        ClusterRun run = draws.warmUp(coverage);
        clusters.repeatIfUndecided(run, run.script());
        report(clusters.probes.coverage(), List.of());
        Sets.difference(SharedProcesses.running(), ofCase).forEach(SharedProcesses::end);
        clusters.deleteFiles();
        occurrences.clear();
        coverage = coverage.forRun();
        learnt = parse(Order.END.innerJson()).known(); // loads the classes that read an order
        System.gc();
    }

    private static Order parse(String json) {
        return Unchecked.get(() -> Json.MAPPER.readValue(json, Order.class));
    }

    private void draw(Order order) {
        SimulatedRuns.Outcome drawn = draws.draw(order.seed(), order.turn(), order.known(), order.steps(), coverage);
        learnt = drawn.learnt();
        StepGate.drawEnded();
        clusters.repeatIfUndecided(drawn.run(), drawn.run().script());
    }

    /** Other settings may have a narrower fault model, outside which nothing counts as a finding. */
    private void replay(Script script) {
        List<String> allowed = new ArrayList<>(c.options().hunt().faults());
        allowed.add(Repertoire.STANDARD);
        var faults = new ReplayedFaults(script);
        Consumer<Target> guard = target -> Repertoire.of(target, allowed).requireFaultsOf(script);
        ClusterRun run = clusters.replay(script, coverage, guard, () -> false);
        faults.add(run);
        hits = faults.hits();
        // the passes of other seeds must not make up for a stall
        if (run.isLate()) throw new Inconclusive(coverage.ofRun().undecided().getFirst());
    }

    private void report(FunctionCoverage functions, List<RunReport.Problem> problems) {
        CaseTally tally = CaseTally.take(c);
        RunCoverage covered = coverage.ofRun();
        boolean isGreen = tally.findings().isEmpty() && covered.undecided().isEmpty() && problems.isEmpty();
        List<String> steps = clusters.latest()
                .filter(_ -> !isGreen)
                .map(run -> Order.of(run.script(), 0).steps())
                .orElse(List.of());
        boolean probed = clusters.latest()
                .flatMap(run -> clusters.scriptUnderProbes(run.name()))
                .isPresent();
        var report = new RunReport(tally, covered, learnt, functions, occurrences, steps, hits, probed, problems);
        Simulator.ask(SERVICE + " " + REPORT + " " + Json.line(report));
    }
}
