package runner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Header;
import kit.Repository;
import kit.Result;
import kit.Result.CheckResult;
import kit.Verdict;
import runner.Contract.Clause;

/**
 * What a run found of the clauses of a contract. Each counts once, however many checks are about it, and whether a ledger excuses them or not.
 *
 * @param states of the clauses that the cases of the run are about, by number
 * @param failed the checks that broke each of them
 */
public record ClauseScore(
        Contract contract, String target, Map<Integer, State> states, Map<Integer, List<String>> failed) {
    /** The later ones win where several cases are about a clause. */
    public enum State {
        SKIPPED,
        UNDECIDED,
        KEPT,
        BROKEN
    }

    /** How an area of the contract stands. @param broken names of clauses */
    public record Area(String name, long kept, long decided, List<String> broken) {}

    /** For each system of the run that has its clauses counted. */
    public static List<ClauseScore> of(RunResult run, Repository repository) {
        Map<String, List<CaseOutcome>> bySystem = run.cases().stream()
                .filter(o -> o.file().system().filter(s -> s.countsClauses()).isPresent())
                .collect(Collectors.groupingBy(
                        o -> o.file().header().orElseThrow().system(), TreeMap::new, Collectors.toList()));
        if (bySystem.isEmpty()) return List.of();
        return Contract.all(repository).stream()
                .filter(k -> bySystem.containsKey(k.system()))
                .map(k -> of(k, bySystem.get(k.system())))
                .toList();
    }

    private static ClauseScore of(Contract contract, List<CaseOutcome> outcomes) {
        var score = new ClauseScore(contract, outcomes.getFirst().result().target(), new TreeMap<>(), new TreeMap<>());
        for (CaseOutcome o : outcomes) {
            o.file()
                    .header()
                    .map(Header::judged)
                    .orElse(Map.of())
                    .forEach((clause, checks) -> score.add(clause, checks, o.result()));
        }
        return score;
    }

    /** One that the contract does not have counts nowhere. @param patterns of the checks that are about it; of none, all are */
    void add(int clause, List<String> patterns, Result result) {
        if (!contract.clauses().containsKey(clause)) return;
        List<CheckResult> checks = result.checks().stream()
                .filter(check -> patterns.isEmpty()
                        || patterns.stream()
                                .anyMatch(p -> matches(
                                        p, check.id().substring(check.id().indexOf('/') + 1))))
                .toList();
        List<String> red = checks.stream()
                .filter(check -> check.failed() > 0 && check.verdict() != Verdict.INCONCLUSIVE)
                .map(CheckResult::id)
                .toList();
        boolean open = checks.isEmpty() ? brokenOff(result) : checks.stream().anyMatch(check -> check.failed() > 0);
        State unbroken = open ? State.UNDECIDED : checks.isEmpty() ? State.SKIPPED : State.KEPT;
        State state = red.isEmpty() ? unbroken : State.BROKEN;
        states.merge(clause, state, (a, b) -> a.compareTo(b) > 0 ? a : b);
        if (!red.isEmpty())
            failed.computeIfAbsent(clause, k -> new ArrayList<>()).addAll(red);
    }

    /** Whether a pattern of {@code //CLAUSES}, such as {@code *.all-acked}, names this check. */
    public static boolean matches(String pattern, String check) {
        return check.matches(
                Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    /** What comes later in such a case is not known. */
    private static boolean brokenOff(Result result) {
        return result.verdict() == Verdict.ERROR
                || result.verdict() == Verdict.INCONCLUSIVE
                || result.conditions().cutShort();
    }

    public long count(State state) {
        return states.values().stream().filter(s -> s == state).count();
    }

    public long decided() {
        return count(State.KEPT) + count(State.BROKEN);
    }

    /** Those that are broken, in the order of the contract. */
    public List<Clause> broken() {
        return states.keySet().stream()
                .filter(n -> states.get(n) == State.BROKEN)
                .map(contract.clauses()::get)
                .toList();
    }

    /** In the order of the contract; only those that the run is about. */
    public List<Area> areas() {
        Map<String, List<Integer>> areas = new LinkedHashMap<>();
        states.keySet()
                .forEach(n -> areas.computeIfAbsent(contract.clauses().get(n).area(), k -> new ArrayList<>())
                        .add(n));
        return areas.entrySet().stream()
                .map(e -> new Area(
                        e.getKey(),
                        in(e.getValue(), State.KEPT),
                        in(e.getValue(), State.KEPT) + in(e.getValue(), State.BROKEN),
                        e.getValue().stream()
                                .filter(n -> states.get(n) == State.BROKEN)
                                .map(n -> contract.clauses().get(n).name())
                                .toList()))
                .toList();
    }

    private long in(List<Integer> clauses, State state) {
        return clauses.stream().filter(n -> states.get(n) == state).count();
    }

    /** In a line, such as "seaweedfs keeps 91 of 104 clauses". */
    public String headline() {
        String beside = Stream.of(beside(State.SKIPPED, "not offered or skipped"), beside(State.UNDECIDED, "undecided"))
                .filter(s -> !s.isEmpty())
                .collect(Collectors.joining(", "));
        return target + " keeps " + count(State.KEPT) + " of " + decided() + " clauses"
                + (beside.isEmpty() ? "" : "; " + beside);
    }

    private String beside(State state, String words) {
        return count(state) == 0 ? "" : count(state) + " " + words;
    }
}
