package load;

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kit.Case;
import kit.Inconclusive;

/**
 * A load as most cases want it: sent to its end, with a fault in its midst or without one, and judged phase by phase. Of a fault there are two phases:
 * {@value #STRIKE}, until the system can have noticed it, in which a few requests may fail, and {@value #DURING}, in which none does.
 */
public final class JudgedLoad {
    static final String STRIKE = "strike";
    static final String DURING = "during";
    /** What was under way when a fault struck has ended by then, or waits. */
    private static final Duration SETTLING = Duration.ofSeconds(1);
    private final Case c;
    private LoadResult result;

    public JudgedLoad(Case c) { this.c = c; }

    /** For a load that has ended. */
    JudgedLoad(Case c, LoadResult result) {
        this(c);
        this.result = result;
    }

    /** For its span, with nothing broken. @param running whose schedule lasts longer */
    public void send(RunningLoad running, Span span) {
        begin(running);
        running.endAt(span.whole());
        result = running.finish();
    }

    private void begin(RunningLoad running) { running.require(c.options().load().slo(List.of()).stream().map(Threshold::parse).toList()); }

    /**
     * With a fault after the first third of its span: a third each while it is about, and after it, however long its begin and end take.
     *
     * @param fault begins when it is asked for, returns when the system can have noticed, but for a second, and ends when what it returns is closed
     */
    public void sendAcross(RunningLoad running, Span span, Supplier<? extends AutoCloseable> fault) throws Exception {
        begin(running);
        running.until(span.thirds(1));
        running.disturbed(STRIKE);
        try (var broken = fault.get()) {
            running.until(running.elapsed().plus(SETTLING));
            running.disturbed(DURING);
            running.until(running.elapsed().plus(span.third()));
        }
        running.calm("after");
        running.endAt(running.elapsed().plus(span.third()));
        result = running.finish();
    }

    public LoadResult result() { return result; }

    private static boolean isCalm(Phase phase) { return !phase.disturbed() && !phase.name().equals(Phase.WARM_UP); }

    private List<Phase> calmPhases() { return result.phases().stream().filter(JudgedLoad::isCalm).toList(); }

    /** No error while nothing is broken. */
    public void onlyRightAnswers() { calmPhases().forEach(p -> onlyRightAnswers(p.name())); }

    private void onlyRightAnswers(String phase) { c.check(phase + ".only-right-answers", conclusive(phase).all().errors(), is(Map.of())); }

    /** @param share of the requests, 0 to 1, that may fail while nothing is broken */
    public void errorsAtMost(double share) { calmPhases().forEach(p -> c.check(p.name() + ".errors-are-few", conclusive(p.name()).all().errorShare(), is(lessThanOrEqualTo(share)))); }

    /** @throws Inconclusive when no request fell into it, or none was answered wrongly but some not at all, and that may be the machine's doing */
    private Part conclusive(String phase) {
        Part part = result.phase(phase);
        if (part.all().all() == 0) throw new Inconclusive("no request of the load " + result.name() + " fell into its phase " + phase);
        if (part.all().wrong() > 0 && part.wrongReads().isEmpty() && result.generator().starves()) throw new Inconclusive(part.all().errors() + " in phase " + phase + ", but " + result.generator().machine());
        return part;
    }

    /** @param share of the requests that may fail as the fault strikes, at least one where it is above 0; none may later */
    public void errorsOnlyInTheStrike(double share) {
        Latencies all = conclusive(STRIKE).all();
        c.check(STRIKE + ".errors-are-few", all.wrong(), is(lessThanOrEqualTo((long) Math.ceil(share * all.all()))));
        onlyRightAnswers(DURING);
    }

    /** No wrong data while something was broken. */
    public void rightReads() { result.phases().stream().filter(Phase::disturbed).forEach(p -> rightReads(p.name())); }

    /** No wrong data in the warm-up. If that had only refusals and timeouts, there is no check. */
    public void rightReadsInWarmUp() {
        Part warmUp = result.parts().get(Phase.WARM_UP);
        if (warmUp != null && (warmUp.all().right() > 0 || !warmUp.wrongReads().isEmpty())) rightReads(Phase.WARM_UP);
    }

    private void rightReads(String phase) { c.check(phase + ".reads-are-right", result.phase(phase).wrongReads(), is(Map.of())); }

    /** Goals while nothing is broken, unless the command line has others. @throws Inconclusive when the load was not sent as planned */
    public void keepsGoals(List<String> calm) { keepsInEachPhase(inCalmPhases(calm)); }

    /** @param strike goals as the fault strikes @param during while it is about */
    public void keepsGoals(List<String> calm, List<String> strike, List<String> during) {
        Map<String, List<String>> goals = inCalmPhases(calm);
        goals.put(STRIKE, strike);
        goals.put(DURING, during);
        keepsInEachPhase(goals);
    }

    private Map<String, List<String>> inCalmPhases(List<String> goals) {
        Map<String, List<String>> byPhase = new LinkedHashMap<>();
        calmPhases().forEach(p -> byPhase.put(p.name(), goals));
        return byPhase;
    }

    /** An undecided phase must not hide a miss in a later one. */
    private void keepsInEachPhase(Map<String, List<String>> byPhase) {
        result.requireValid();
        List<Inconclusive> undecided = new ArrayList<>();
        byPhase.forEach((phase, goals) -> {
            try {
                c.check(phase + ".goals-are-kept", result.missed(phase, c.options().load().slo(goals)), is(empty()));
            } catch (Inconclusive e) {
                undecided.add(e);
            }
        });
        if (!undecided.isEmpty()) throw undecided.getFirst();
    }
}
