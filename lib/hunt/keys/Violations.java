package hunt.keys;

import hunt.Counterexamples;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.Case;

/** Collects the counterexamples of several checks. Each anomaly becomes a finding of its own, so none hides another. */
final class Violations {
    record Clause(String check, String promise) {}

    private final Map<Clause, Map<String, List<String>>> found = new HashMap<>();

    /** The counterexample reads "ANOMALY in PLACE". */
    void add(Clause clause, String anomaly, String place) {
        found.computeIfAbsent(clause, _ -> new TreeMap<>())
                .computeIfAbsent(anomaly, _ -> new ArrayList<>())
                .add(anomaly + " in " + place);
    }

    void report(Case c, long examined, Clause... clauses) {
        for (Clause clause : clauses)
            for (List<String> examples :
                    found.getOrDefault(clause, Map.of("", List.of())).values())
                Counterexamples.check(c, clause.check(), examined, examples, clause.promise());
    }
}
