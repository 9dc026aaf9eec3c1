package runner;

import http.Tamper;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Repository;
import kit.SeededDefect;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.UsageError;
import kit.Workspace;
import kit.cli.Commands;

/**
 * Proves that the cases can fail: runs each as it is, under every way of tampering with answers, and under the seeded
 * defects of the clauses it judges. A check that was never red, or a defect that nobody noticed, is a failure.
 */
public final class Proof {
    /** In place of all, only the table of which defect is noticed by whom: a third of the time. */
    static final String KILLS_ONLY = "--kills-only";
    /** Goes on where the last proof was broken off; what it has shown by then counts. */
    static final String RESUME = "--resume";
    /** How many trials run side by side, a number; many of them wait for time to pass. */
    static final String JOBS = "--jobs";
    /** Takes K/N: only the Kth of N equal parts of the defects. */
    static final String PART = "--part";
    private static final int USUAL_JOBS = 2;
    private static final int VAIN_WAYS = 4;
    private final Repository repository = Repository.find();
    private final NoticedBy noticedBy = new NoticedBy(repository.root().resolve("tests/noticed-by.txt"));
    private final PrintStream out;
    private final KillTable table;
    private final List<CaseFile> cases;
    private final TrialLanes lanes;

    private Proof(PrintStream out, List<String> words, int jobs, boolean resumes) {
        this.out = out;
        Path kept = repository.root().resolve(".cache/proof.json");
        table = resumes ? KillTable.resumed(kept) : KillTable.fresh(kept);
        cases = new Selection(Selector.parse(words), Optional.empty(), List.of(), List.of()).of(CaseFile.all(repository)).stream().filter(f -> f.header().isPresent()).toList();
        lanes = new TrialLanes(repository, Workspace.newRun(repository).resolve("trials"), jobs);
    }

    /**
     * @param words which cases: numbers, ranges or names; all when there is none; {@link #KILLS_ONLY}, {@link #RESUME} and {@link #JOBS} among them.
     *              Returns the exit code.
     */
    public static int run(String... words) {
        List<String> selectors = new ArrayList<>(List.of(words));
        boolean killsOnly = selectors.remove(KILLS_ONLY);
        boolean resumes = selectors.remove(RESUME);
        int at = selectors.indexOf(JOBS);
        if (at >= 0 && (at + 1 == selectors.size() || !selectors.get(at + 1).matches("[1-9]\\d?"))) {
            System.err.println(JOBS + " takes a number from 1 to 99");
            return Commands.USAGE;
        }
        int jobs = at < 0 ? USUAL_JOBS : Integer.parseInt(selectors.remove(at + 1));
        selectors.remove(JOBS);
        DefectPart part = DefectPart.takeFrom(selectors);
        if (part.count() > 1 && !killsOnly) throw new UsageError(PART + " needs " + KILLS_ONLY);
        var proof = new Proof(System.out, selectors, jobs, resumes);
        return killsOnly ? proof.kills(part) : proof.prove(selectors.isEmpty());
    }

    private int prove(boolean all) {
        List<SeededDefect> defects = defects();
        asTheyAre(cases);
        out.println("Answers tampered with, in " + Tamper.values().length + " ways:");
        lanes.run(cases.stream().filter(f -> !table.hasTampered(f)).map(f -> (TrialLanes.Work) lane -> tampered(lane, f)).toList());
        List<SeededDefect> owned = owned(defects);
        lanes.run(owned.stream().filter(d -> !table.has(d)).map(d -> (TrialLanes.Work) lane -> defect(lane, d)).toList());

        if (all) defects.stream().filter(d -> !owned.contains(d)).forEach(table::unowned);
        table.lines().forEach(out::println);
        out.println(table.closing());
        return table.good() ? 0 : 1;
    }

    /** Only which defects are noticed, each until the first check does: the case that did last, then the quickest. */
    private int kills(DefectPart part) {
        List<SeededDefect> owned = owned(part.of(defects()));
        asTheyAre(cases.stream().filter(f -> owned.stream().anyMatch(d -> brokenIn(d, f))).toList());
        List<CaseFile> quickestFirst = new PastRuns(repository, "reference").longestFirst(cases).reversed();
        lanes.run(owned.stream().filter(d -> !table.has(d)).map(d -> (TrialLanes.Work) lane -> firstToNotice(lane, d, quickestFirst)).toList());
        table.kills().forEach(out::println);
        return table.allNoticed() ? 0 : 1;
    }

    private List<SeededDefect> defects() { return TestedSystems.all().stream().flatMap(s -> s.defects(repository).stream()).toList(); }

    /** Whether the case judges what the defect breaks. */
    private static boolean brokenIn(SeededDefect defect, CaseFile f) {
        var header = f.header().orElseThrow();
        List<String> broken = List.of(defect.clause().split(", "));
        return header.system().equals(defect.system())
            && (broken.contains(header.id()) || header.clauses().stream().anyMatch(c -> broken.contains("" + c)));
    }

    private List<SeededDefect> owned(List<SeededDefect> defects) {
        List<SeededDefect> owned = defects.stream().filter(d -> cases.stream().anyMatch(f -> brokenIn(d, f))).toList();
        out.println("Seeded defects: " + owned.size());
        return owned;
    }

    private void asTheyAre(List<CaseFile> needed) {
        out.println("Cases as they are: " + needed.size());
        lanes.run(needed.stream().filter(f -> !table.hasRun(f)).map(f -> (TrialLanes.Work) lane -> plain(lane.judge(Trial.plain(f)))).toList());
    }

    private void firstToNotice(TrialLanes.Lane lane, SeededDefect defect, List<CaseFile> inOrder) {
        List<Trial.Outcome> outcomes = new ArrayList<>();
        for (CaseFile f : noticedBy.order(defect, inOrder))
            if (brokenIn(defect, f) && outcomes.stream().noneMatch(Trial.Outcome::noticed))
                outcomes.add(lane.judgeUntilRed(Trial.defect(f, defect)));
        noticedBy.add(defect, outcomes.getLast());
        table.defect(defect, outcomes);
        out.println("  " + table.line(defect));
    }

    private void plain(Trial.Outcome outcome) {
        table.evaluated(outcome);
        if (outcome.noticed() || !outcome.verdict().good()) out.println("  " + outcome.trial().file().name()
            + (outcome.verdict().good() ? " warns" : " does not pass") + " as it is: " + outcome.killer());
    }

    /** One way after the other, until each check of the case was red, or several ways in a row showed nothing new. */
    private void tampered(TrialLanes.Lane lane, CaseFile f) {
        String system = TestedSystems.of(f.header().orElseThrow()).map(TestedSystem::name).orElse("");
        if (!List.of("ferrium", "rimio", "s3").contains(system)) return; // the steps of others see no false answers
        int left = table.neverRed(f.id()).size();
        int vain = 0;
        for (Tamper way : Tamper.values()) {
            if (left == 0 || vain == VAIN_WAYS) break;
            table.add(lane.judge(Trial.tamper(f, way.flag())));
            int now = table.neverRed(f.id()).size();
            vain = now < left ? 0 : vain + 1;
            left = now;
        }
        table.tampered(f);
        out.println("  " + f.name() + ": " + (left == 0 ? "every check was red" : left + " checks are left for the defects"));
    }

    /** Every case that judges the clause is tried until one notices; beyond that, those with checks that were never red. */
    private void defect(TrialLanes.Lane lane, SeededDefect defect) {
        List<Trial.Outcome> outcomes = new ArrayList<>();
        for (CaseFile f : cases) {
            boolean killed = outcomes.stream().anyMatch(Trial.Outcome::noticed);
            if (!brokenIn(defect, f) || killed && table.neverRed(f.id()).isEmpty()) continue;
            outcomes.add(lane.judge(Trial.defect(f, defect)));
        }
        table.defect(defect, outcomes);
        out.println("  " + table.line(defect));
    }
}
