package systems.declared;

import hunt.Counterexamples;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Counterexample;
import kit.Symptom;
import systems.declared.ValueLog.Value;

/**
 * Turns the final reads of a round into checks.
 *
 * @param inTime the last comparison within the declared delay
 * @param atLast the last one after a further wait, which tells late values from lost ones
 * @param carriesOver whether a later read decides about the values that are still outstanding
 * @param clockStep the furthest that a clock was set forwards before the last comparison, or zero
 */
record ValueChecks(
        ValueRequests requests,
        ValueFormat format,
        FaultTimes faults,
        Comparison inTime,
        Comparison atLast,
        Duration delay,
        Duration waited,
        boolean carriesOver,
        Duration clockStep) {

    void recordIn(Case c) {
        boolean isComplete = atLast.failed.isEmpty() && !atLast.hasWrongData();
        check(c, "values.are-intact", "no value is damaged", damaged());
        check(c, "values.were-sent", "each value was sent by a client", invented());
        if (atLast.hasWrongData()) return;
        check(c, "values.are-readable", "the read succeeds after the faults", unreadable());
        if (!isComplete) return;
        if (requests.isUnique) check(c, "values.come-once", "no value is duplicated", duplicated());
        if (carriesOver) return;
        check(c, "values.are-kept", "no acknowledged value is lost", lost());
        if (requests.read.nodes().size() > 1 && !requests.isSharded)
            check(c, "replicas.agree", "all replicas have the same values", diverged());
        if (requests.delete.isPresent()) check(c, "deletes.stay-deleted", "a deleted value stays deleted", undeleted());
        if (atLast.isSettled())
            check(c, "values.appear-in-time", "values can be read within " + delay.toSeconds() + " s", late());
    }

    private static void check(Case c, String id, String promise, List<Counterexample> found) {
        c.check(id, found, Counterexamples.none(promise));
    }

    private List<Counterexample> damaged() {
        List<Counterexample> found = new ArrayList<>();
        for (ValueReader.Reading reading : atLast.readings)
            Stream.concat(reading.damaged().stream(), reading.otherLine().stream())
                    .findFirst()
                    .ifPresent(text -> found.add(Symptom.of("damaged value")
                            .onNode(reading.node())
                            .shownBy("damaged value: " + reading.node() + " returned '" + Response.brief(text) + "'; "
                                    + faults.last())));
        return found;
    }

    private List<Counterexample> invented() {
        return atLast.invented.stream()
                .limit(1)
                .map(format::valueOf)
                .map(value -> Symptom.of("invented value")
                        .atKey(value)
                        .shownBy("invented value: " + value + " was read, and never sent; " + faults.last()))
                .toList();
    }

    private List<Counterexample> unreadable() {
        return atLast.failed.stream()
                .map(reading -> Symptom.of("unreadable values")
                        .onNode(reading.node())
                        .shownBy("unreadable values: for " + waited.toSeconds() + " s, the read of " + reading.node()
                                + " gave " + reading.response() + "; " + faults.last()))
                .toList();
    }

    /** One counterexample for each kind of crash, so that a documented loss hides no other. */
    private List<Counterexample> lost() {
        Map<String, List<Value>> byCause = atLast.missing.stream()
                .collect(Collectors.groupingBy(
                        value -> faults.causeOfLoss(value.write.sentMs)
                                .map(end -> "after a " + end)
                                .orElse("without a crash"),
                        TreeMap::new,
                        Collectors.toList()));
        return byCause.entrySet().stream()
                .flatMap(group -> about(
                        "lost value " + group.getKey(),
                        group.getValue(),
                        value -> value.write,
                        _ -> "is missing after " + waited.toSeconds() + " s")
                        .stream())
                .toList();
    }

    private List<Counterexample> diverged() {
        return about(
                "diverged replicas",
                atLast.diverged,
                value -> value.delete.orElse(value.write),
                value -> "is at " + nodes(value, true) + " but not at " + nodes(value, false) + " after "
                        + waited.toSeconds() + " s");
    }

    private List<Member> nodes(Value value, boolean haveIt) {
        return atLast.readings.stream()
                .filter(reading -> reading.numbers().contains(value.number) == haveIt)
                .map(ValueReader.Reading::node)
                .toList();
    }

    private List<Counterexample> undeleted() {
        return about("resurrected value", atLast.undeleted, value -> value.delete.orElseThrow(), _ -> "is still there");
    }

    private List<Counterexample> duplicated() {
        return about("duplicated value", atLast.duplicated, value -> value.write, _ -> "was read more than once");
    }

    private List<Counterexample> late() {
        if (inTime.isSettled()) return List.of();
        // no value can have waited for a time that every clock reached during the wait
        if (clockStep.compareTo(waited) > 0)
            return List.of(Symptom.of("values wait for a clock")
                    .shownBy("values wait for a clock: " + inTime + ".\n  That lasted " + waited.toSeconds()
                            + " s, and ended once all clocks were set to the latest time that a node had seen."
                            + "\n  If the system needs synchronized clocks, write faults: {without: [clock-step]}"));
        String clocks = clockStep.isZero() ? "" : " (the wait ended after the clocks were set to agree)";
        if (!inTime.failed.isEmpty())
            return List.of(Symptom.of("late read")
                    .shownBy(
                            "late read: after " + delay.toSeconds() + " s, " + inTime + clocks + "; " + faults.last()));
        return about(
                "late value",
                inTime.unsettled(),
                value -> value.delete.orElse(value.write),
                _ -> "took effect only after more than " + delay.toSeconds() + " s" + clocks);
    }

    /** Shows the first of these values, with the request that it concerns, and counts the others. */
    private List<Counterexample> about(
            String anomaly, List<Value> all, Function<Value, ValueLog.Change> request, Function<Value, String> seen) {
        if (all.isEmpty()) return List.of();
        Value value = all.getFirst();
        ValueLog.Change change = request.apply(value);
        String outcome = change.acknowledgedMs.isPresent() ? "was acknowledged by " : "went unanswered at ";
        return List.of(Symptom.of(anomaly)
                .atKey(value.text)
                .shownBy(anomaly + ": " + value.text + " " + seen.apply(value)
                        + (all.size() > 1 ? ", as for " + (all.size() - 1) + " more" : "")
                        + ".\n  Its " + (change.equals(value.write) ? "write " : "delete ") + outcome + change.node
                        + "; "
                        + faults.nearestTo(change)));
    }
}
