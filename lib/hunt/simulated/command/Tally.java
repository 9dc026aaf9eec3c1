package hunt.simulated.command;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import hunt.finding.Rate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/** The runs of one program under drawn seeds. */
final class Tally {
    /** So many failed runs without a pass show that the seed does not matter. */
    private static final int RUNS_OF_BROKEN = 10;

    final TestProgram program;
    /** The failed run to shrink, by each failure. */
    final Map<String, SeedRun> failed = new LinkedHashMap<>();

    int begun;
    int decided;
    boolean hasNoTests;
    private final Multiset<String> counts = HashMultiset.create();
    private final Set<String> onOrdinaryMachine = new HashSet<>();

    Tally(TestProgram program) {
        this.program = program;
    }

    void add(SeedRun run) {
        boolean isEmpty = run.hasPassed() && run.output().saysNoTestRan();
        hasNoTests |= isEmpty && decided == 0;
        if (run.gap().isPresent() || isEmpty) return;
        hasNoTests = false;
        decided++;
        for (String failure : run.failures()) {
            counts.add(failure);
            if (run.plan().equals(run.plan().onOrdinaryMachine())) onOrdinaryMachine.add(failure);
            failed.merge(
                    failure,
                    run,
                    BinaryOperator.minBy(
                            Comparator.comparingInt(it -> it.holds().size())));
        }
    }

    Rate rateOf(String failure) {
        return new Rate(counts.count(failure), decided);
    }

    boolean failsAlways(String failure) {
        return decided >= RUNS_OF_BROKEN && counts.count(failure) == decided;
    }

    boolean failsOnOrdinaryMachine(String failure) {
        return onOrdinaryMachine.contains(failure);
    }
}
