package hunt.steps;

import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.FaultSyntax;
import fault.kinds.Trait;
import java.util.function.Predicate;
import search.ScheduleStep;

/** The classes of fault that situations ask for. */
public final class FaultTraits {
    private FaultTraits() {}

    /** Turns a trait into a test of step names. No action has it. */
    public static Predicate<String> named(Predicate<FaultKind> trait) {
        return name -> FaultKinds.find(name).filter(trait).isPresent();
    }

    public static boolean disables(String name) {
        return named(Trait.DISABLES_NODE).test(name);
    }

    public static boolean isInBackground(String name) {
        return named(Trait.IN_BACKGROUND).test(name);
    }

    /** Whether the step holds threads or skips time, which only the simulator can. */
    public static boolean delaysThreads(ScheduleStep step) {
        return FaultKinds.find(OptionalSteps.unwrap(step).name())
                .filter(Trait.NEEDS_SIMULATOR)
                .flatMap(kind -> kind.description().plainKind())
                .filter("pause"::equals)
                .isPresent();
    }

    public static boolean damages(String name) {
        return named(Trait.DAMAGES_NODE).test(name);
    }

    public static boolean splits(FaultKind kind) {
        return kind.syntax().aim() == FaultSyntax.Aim.GROUP;
    }

    public static boolean cutsOneLink(FaultKind kind) {
        return kind.syntax().aim() == FaultSyntax.Aim.PAIR && !aimsAtConnection(kind);
    }

    public static boolean aimsAtConnection(FaultKind kind) {
        return kind.syntax().aim() == FaultSyntax.Aim.PAIR && kind.has(Trait.NEEDS_SIMULATOR);
    }

    public static boolean pauses(FaultKind kind) {
        return kind.name().equals("pause");
    }

    public static boolean slowsDisk(FaultKind kind) {
        return kind.name().equals("slow-disk");
    }

    public static boolean slowsLinks(FaultKind kind) {
        return kind.name().equals("latency");
    }

    public static boolean slows(FaultKind kind) {
        return slowsDisk(kind) || slowsLinks(kind);
    }

    public static boolean losesPowerAtOnce(FaultKind kind) {
        return kind.has(Trait.LOSES_POWER) && kind.has(Trait.ENDS_PROCESS_AT_ONCE);
    }

    public static boolean isCrashPoint(FaultKind kind) {
        return kind.has(Trait.STRIKES_LATER) && !kind.has(Trait.NEEDS_PROBE);
    }
}
