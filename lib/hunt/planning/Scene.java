package hunt.planning;

import com.google.common.collect.Range;
import com.google.common.primitives.Ints;
import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.Target;
import hunt.coverage.Pace;
import hunt.execution.ClusterControl;
import hunt.steps.FaultTraits;
import java.util.List;
import java.util.function.Predicate;

/**
 * The cluster and the faults that the episodes of a round can use.
 *
 * @param names its faults and actions
 */
public record Scene(Target target, List<String> names, Pace pace, Style style) {
    static final String BRIDGE = "cut-between";
    static final String CLOCK_STEP = "clock-step";
    static final String CUT = "cut";
    static final String HOLD = "sim.hold";
    static final String SKIP_TIME = "sim.skip-time";
    private static final Range<Integer> THRESHOLDS = Range.closed(8, 500);

    public Scene(Target target, List<String> names, Pace pace) {
        this(target, names, pace, Style.REAL_TIME);
    }

    int size() {
        return target.deployment().ids().size();
    }

    boolean hasPeers() {
        return size() > 1;
    }

    boolean failsOver() {
        return ClusterControl.failsOver(target);
    }

    boolean hasFiveNodes() {
        return failsOver() && size() >= 5;
    }

    /** A store with a fixed primary has a leader, too, so a failover must have been seen. */
    boolean survivesMinority() {
        return failsOver() && target.needsOnlyMajority() && pace.hasFailedOver();
    }

    /** A limit of nodes that are down would leave most overlapping faults out, or put a long wait before each. */
    boolean allowsManyFaults() {
        return target.deployment().faultModel().redundancy().maxDown() >= size();
    }

    boolean allowsLeakSeries() {
        return hasPeers() && target.deployment().site().isLocal() && allowsManyFaults();
    }

    /** The drawn settings that may count entries or requests, as far as an episode can exceed them. */
    List<Integer> thresholds() {
        return target.deployment().choices().chosen().values().stream()
                .map(Ints::tryParse)
                .filter(value -> value != null && THRESHOLDS.contains(value))
                .toList();
    }

    List<String> faults(Predicate<FaultKind> trait) {
        return names.stream().filter(FaultTraits.named(trait)).toList();
    }

    boolean has(Predicate<FaultKind> trait) {
        return !faults(trait).isEmpty();
    }

    boolean canSilenceNode() {
        return has(Trait.SILENCES_NODE);
    }

    boolean takesNodeOver(String name) {
        return target.actions().containsKey(name) && target.actions().get(name).takesNodeOver();
    }

    /** The actions that leave the processes alone. */
    List<String> actions() {
        return names.stream()
                .filter(name -> target.actions().containsKey(name) && !takesNodeOver(name))
                .toList();
    }

    boolean hasActions() {
        return !actions().isEmpty();
    }

    /** A scene that would have nothing left stays as it is. */
    Scene without(Predicate<String> unwanted) {
        List<String> left = names.stream().filter(unwanted.negate()).toList();
        return left.isEmpty() ? this : new Scene(target, left, pace, style);
    }

    Scene only(String name) {
        return new Scene(target, List.of(name), pace, style);
    }

    Scene in(Style other) {
        return new Scene(target, names, pace, other);
    }
}
