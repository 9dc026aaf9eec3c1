package runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.Gate;
import kit.Options;
import kit.Result;
import kit.SeededDefect;
import kit.Verdict;
import picocli.CommandLine;

/** A case run once under a handicap, a seeded defect or a way of tampering, to see its checks fail. */
record Trial(CaseFile file, List<String> flags) {
    /** Defects that break no promise but a witness, with its first words: the right verdict is INCONCLUSIVE. */
    private static final Map<String, String> WITNESSES = Map.of(
        "timeouts-swapped", "time-out of node",
        "no-size-limit", "before, 2 MiB by the usual limit",
        "silent-in-need", "nodes that answered",
        "silent-without-leader", "nodes that answered");

    static Trial plain(CaseFile file) { return new Trial(file, List.of()); }

    static Trial defect(CaseFile file, SeededDefect defect) { return new Trial(file, List.of("--defect", defect.name())); }

    static Trial tamper(CaseFile file, String kind) { return new Trial(file, List.of("--tamper", kind)); }

    /** The arguments of the case: its gate is open; a random case runs twice, and only its failure matters. */
    List<String> arguments() {
        List<String> words = new ArrayList<>(List.of("--max-nodes", "7"));
        if (file.header().orElseThrow().tags().contains("random")) words.addAll(List.of("--runs", "2", "--shrink-minutes", "0"));
        file.header().orElseThrow().gate().filter(gate -> !gate.equals(Gate.FIND_MAX.name()))
            .ifPresent(gate -> words.add("--" + gate));
        words.addAll(flags);
        return words;
    }

    /** The deadline that the case has by default. */
    Duration limit() { return CommandLine.populateCommand(new Options()).limit(file.header().orElseThrow()); }

    /** A name for its folder. */
    String name() { return file.id() + String.join("", flags).replace("--", "-"); }

    /** What came of a trial: the checks that went red, or how the case ended without any. @param known checks that failed as the ledger says, defect or not */
    record Outcome(Trial trial, Verdict verdict, List<String> checks, List<String> red, List<String> known, String reason) {
        static Outcome of(Trial trial, Result result) {
            List<String> red = new ArrayList<>();
            result.checksWith(Verdict.FAIL).forEach(c -> red.add(c.id()));
            result.checksWith(Verdict.WARN).forEach(c -> red.add(c.id()));
            return new Outcome(trial, result.verdict(), result.checks().stream().map(Result.CheckResult::id).toList(), red, result.checksWith(Verdict.XFAIL).stream().map(Result.CheckResult::id).toList(), result.reason());
        }

        /** A refused command line or a lost worker says nothing about the defect. */
        static Outcome noResult(Trial trial, String reason) {
            return new Outcome(trial, Verdict.INCONCLUSIVE, List.of(), List.of(), List.of(), reason);
        }

        /** A busy machine leaves a case undecided, and a broken set-up gives an ERROR, without any defect. */
        boolean noticed() {
            if (!red.isEmpty()) return true;
            if (verdict != Verdict.INCONCLUSIVE) return verdict == Verdict.FAIL;
            return trial.flags.stream().map(WITNESSES::get).anyMatch(its -> its != null && reason.startsWith(its));
        }

        /** What noticed it, in a word. */
        String killer() { return red.isEmpty() ? trial.file().id() + " " + verdict + (reason == null ? "" : " " + reason.lines().findFirst().orElse("")) : red.getFirst(); }
    }
}
