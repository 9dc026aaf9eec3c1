package hunt.shrinking;

import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.steps.OptionalSteps;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import search.ScheduleStep;

/**
 * A class of faults that a failure needs. The classes are wide, since one bug often shows under several kinds of fault
 * with the same effect. Each administrative action is a class of its own.
 */
record Need(String words) {
    static final Need POWER_LOSS = new Need("a power loss");
    static final Need RESTART = new Need("a restart");
    static final Need OUTAGE = new Need("a partition or delay");
    static final Need DISK_FAULT = new Need("a disk fault");
    static final Need CLOCK_FAULT = new Need("a clock fault");

    /** Those of the faults that have hit. */
    static Set<Need> of(Script script) {
        return script.body().stream()
                .filter(step -> !OptionalSteps.isOptional(step))
                .flatMap(step -> of(step).stream())
                .collect(Collectors.toSet());
    }

    /** None for a wait. A power loss is also a restart. */
    static Set<Need> of(ScheduleStep step) {
        return StepSyntax.faultsOf(List.of(step)).stream()
                .flatMap(name -> FaultKinds.find(name).map(Need::of).orElse(Set.of(new Need(name))).stream())
                .collect(Collectors.toSet());
    }

    private static Set<Need> of(FaultKind kind) {
        Set<Need> needs = new HashSet<>();
        if (kind.has(Trait.RESTARTS)) needs.add(RESTART);
        if (kind.has(Trait.LOSES_POWER)) needs.add(POWER_LOSS);
        if (kind.has(Trait.EXCUSES_CRASH)) needs.add(DISK_FAULT);
        if (kind.name().startsWith("clock")) needs.add(CLOCK_FAULT);
        if (kind.name().equals("upgrade")) needs.add(new Need("an upgrade"));
        return needs.isEmpty() ? Set.of(OUTAGE) : needs;
    }

    /** The rarest ingredient of a script: a restart or an outage counts only if the script has nothing else. */
    static Optional<Need> mainOf(Script script) {
        return of(script).stream()
                .min(Comparator.<Need, Boolean>comparing(OUTAGE::equals)
                        .thenComparing(RESTART::equals)
                        .thenComparing(Need::words));
    }
}
