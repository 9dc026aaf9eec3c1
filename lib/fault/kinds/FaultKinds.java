package fault.kinds;

import com.google.common.collect.Maps;
import fault.CutMode;
import fault.DiskDamage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.UsageError;
import search.ScheduleStep;

/** The list of all kinds of fault. */
public final class FaultKinds {
    public static final List<FaultKind> ALL = List.of(
            new KillKind(),
            new StopKind(),
            new PauseKind(),
            new PartitionKind(CutMode.REFUSE),
            new PartitionKind(CutMode.BLACKHOLE),
            new BridgeKind(),
            new OneWayCutKind(),
            new LatencyKind(),
            new ThrottleKind(),
            new PowerLossKind(),
            new CrashPointKind(false),
            new CrashPointKind(true),
            new FullDiskKind(),
            new SlowDiskKind(),
            new StalledDiskKind(),
            new DiskErrorKind("write"),
            new DiskErrorKind("fsync"),
            new DiskDamageKind(DiskDamage.Type.FLIP_BIT),
            new DiskDamageKind(DiskDamage.Type.TRUNCATE_FILE),
            new DiskDamageKind(DiskDamage.Type.WIPE_DISK),
            new ClockSkewKind(),
            new ClockStepKind(),
            new UpgradeKind(),
            new FailpointKind(FailpointKind.Effect.KILL),
            new FailpointKind(FailpointKind.Effect.POWER_OFF),
            new FailpointKind(FailpointKind.Effect.DELAY),
            new StarveKind(),
            new PrioritizeKind(),
            new PreemptKind(),
            new ConnectionKind(ConnectionKind.Effect.HOLD),
            new ConnectionKind(ConnectionKind.Effect.DELAY),
            new ConnectionKind(ConnectionKind.Effect.RESET),
            new QuickRestartKind("sim.quick-restart", new KillKind()),
            new QuickRestartKind("sim.quick-reboot", new PowerLossKind()),
            new SkipTimeKind());

    public static final List<FaultKind> IN_REAL_TIME =
            ALL.stream().filter(Trait.NEEDS_SIMULATOR.negate()).toList();

    private static final Map<String, FaultKind> BY_NAME = Maps.uniqueIndex(ALL, FaultKind::name);

    private FaultKinds() {}

    public static Optional<FaultKind> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /** @throws UsageError that lists the names */
    public static FaultKind named(String name) {
        return find(name)
                .orElseThrow(() -> new UsageError("unknown fault kind '" + name + "'; choose from "
                        + ALL.stream().map(FaultKind::name).toList()));
    }

    public static boolean needsProbe(String stepName) {
        return find(stepName).filter(Trait.NEEDS_PROBE).isPresent();
    }

    /** Whether it is a step by which a nemesis undoes some kind of fault, such as {@code restart 1}. */
    public static boolean isUndo(ScheduleStep step) {
        return ALL.stream().anyMatch(kind -> kind.description().undoneBy().equals(step.name()));
    }

    public static List<String> labels() {
        return IN_REAL_TIME.stream()
                .map(kind -> kind.description().label())
                .distinct()
                .toList();
    }

    /** The label for a fault of a result. Any other fault, such as one of the user's, is a kind of its own. */
    public static String labelOf(String faultName) {
        return ALL.stream()
                .filter(kind -> kind.description().faultNames().contains(faultName))
                .findFirst()
                .map(kind -> kind.description().label())
                .orElse(faultName);
    }
}
