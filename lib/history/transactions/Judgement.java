package history.transactions;

import java.util.List;
import kit.Evidence;
import kit.Pictured;
import kit.Symptom;

/** Whether transactions were kept apart as a level promises. */
public sealed interface Judgement {

    /** What was found, the weakest refuted level first; also what only levels above the promised one rule out. */
    List<Anomaly> anomalies();

    /** Whether something was found that this level rules out. */
    default boolean refutes(Level level) {
        return anomalies().stream().anyMatch(a -> a.refuted().compareTo(level) <= 0);
    }

    /** There is an order that explains all that was read, as the level has it. */
    record Kept(Level level, Order order, int transactions, List<Anomaly> anomalies, Evidence evidence)
            implements Judgement, Evidence.Source {
        @Override
        public String toString() {
            return level + " " + order + ": " + transactions + " transactions";
        }
    }

    /** There is none: the first anomaly says why. */
    record Broken(Level level, Order order, List<Anomaly> anomalies) implements Judgement, Pictured, Symptom.Source {
        @Override
        public Symptom symptom() {
            return Symptom.of(anomalies.getFirst().name()).in(Symptom.Family.BROKEN_ISOLATION);
        }

        @Override
        public List<Broken> parts() {
            return anomalies.stream()
                    .filter(anomaly -> anomaly.refuted().compareTo(level) <= 0)
                    .map(anomaly -> new Broken(level, order, List.of(anomaly)))
                    .toList();
        }

        @Override
        public String picture() {
            return anomalies.getFirst().picture();
        }

        @Override
        public String toString() {
            return anomalies.getFirst().toString();
        }
    }

    /** Nothing was found that the level rules out, and no order either, until the budget was spent. */
    record Undecided(String reason, List<Anomaly> anomalies) implements Judgement {
        @Override
        public String toString() {
            return "undecided: " + reason;
        }
    }
}
