package simulation.threads;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import simulation.kernel.BusyThreads;
import simulation.kernel.Kernel;
import simulation.kernel.RandomStream;

/**
 * How the threads of a plain command are scheduled during a whole run (docs/reference/simulated-commands.md).
 *
 * @param seed that of the simulation
 * @param callNanos the virtual time of a system call, which stands for the speed of the machine
 * @param places the only ones at which threads are held, or null for drawn ones
 * @param holds the ids of the only holds that take place, or null for all
 * @param pauses those of the loops that count or compute, or null to find them
 */
public record ThreadPlan(
        long seed,
        Policy policy,
        int cpus,
        long longestHoldNanos,
        long callNanos,
        List<String> places,
        List<String> holds,
        List<BusyThreads.Pause> pauses) {
    /** A machine that is neither idle nor overloaded. Computing takes no virtual time, so calls stand in for it. */
    private static final long ORDINARY_CALL_NANOS = 20_000;

    private static final long ORDINARY_HOLD_NANOS = 5_000_000;
    private static final List<Long> CALL_NANOS = List.of(0L, 0L, 4_000L, ORDINARY_CALL_NANOS);
    private static final List<Long> HOLD_NANOS = List.of(
            ORDINARY_HOLD_NANOS / 10,
            ORDINARY_HOLD_NANOS,
            ORDINARY_HOLD_NANOS,
            ORDINARY_HOLD_NANOS,
            ORDINARY_HOLD_NANOS * 10);
    private static final List<Policy> POLICIES =
            List.of(Policy.SLICES, Policy.PRIORITIES, Policy.CALLS, Policy.SITES, Policy.SITES, Policy.SITES);
    private static final List<Integer> CALLS_PER_CHANGE = List.of(10, 100, 1000);

    public enum Policy {
        /** Only the scheduler's drawn time slices. */
        SLICES,
        PRIORITIES,
        /** Holds at system calls. */
        CALLS,
        /** Holds inside functions. A process without code of its own is held at system calls. */
        SITES
    }

    public static ThreadPlan drawn(long seed) {
        var random = new RandomStream(seed, "plan");
        return new ThreadPlan(
                seed,
                oneOf(POLICIES, random),
                oneOf(List.of(2, 4), random),
                oneOf(HOLD_NANOS, random),
                oneOf(CALL_NANOS, random),
                null,
                null,
                null);
    }

    static <T> T oneOf(List<T> values, RandomGenerator random) {
        return values.get(random.nextInt(values.size()));
    }

    /** Its holds are drawn anew. */
    public ThreadPlan withSeed(long other) {
        return new ThreadPlan(other, policy, cpus, longestHoldNanos, callNanos, places, null, null);
    }

    public ThreadPlan withPlaces(List<String> only) {
        return new ThreadPlan(seed, policy, cpus, longestHoldNanos, callNanos, only, null, null);
    }

    public ThreadPlan withHolds(List<String> only) {
        return new ThreadPlan(seed, policy, cpus, longestHoldNanos, callNanos, places, only, null);
    }

    public ThreadPlan withPauses(List<BusyThreads.Pause> found) {
        return new ThreadPlan(seed, policy, cpus, longestHoldNanos, callNanos, places, holds, found);
    }

    public ThreadPlan onOrdinaryMachine() {
        long longest = Math.min(longestHoldNanos, ORDINARY_HOLD_NANOS);
        return new ThreadPlan(seed, policy, cpus, longest, ORDINARY_CALL_NANOS, places, holds, null);
    }

    /** Whether only an overloaded machine holds a thread for so long. */
    public static boolean needsOverload(Preemption hold) {
        return hold.nanos() > ORDINARY_HOLD_NANOS;
    }

    /** Returns the traps inside functions. They hold threads only under {@link Policy#SITES}. */
    public SiteTraps install(Kernel kernel) {
        kernel.get(Holds.class).drop(dropped());
        if (pauses != null) kernel.get(BusyThreads.class).pauseAt(pauses);
        kernel.defaultNode().set(CallCost.EXTRA_NANOS, callNanos);
        var traps = new SiteTraps(kernel, policy == Policy.SITES ? Optional.of(this) : Optional.empty());
        NodePolicy choices = kernel.get(ThreadFaults.class).policyOf(kernel.defaultNode());
        RandomGenerator random = kernel.random("policy");
        int calls = oneOf(CALLS_PER_CHANGE, random);
        switch (policy) {
            case SLICES -> {}
            case PRIORITIES -> choices.add(new Priorities(calls, random));
            case CALLS -> choices.add(new CallHolds(kernel, this, calls, _ -> true));
            case SITES ->
                choices.add(new CallHolds(
                        kernel,
                        this,
                        calls,
                        thread -> !traps.hasSites(thread)
                                && JvmTraps.sitesOf(thread).isEmpty()));
        }
        return traps;
    }

    private Predicate<String> dropped() {
        if (holds != null) return Predicate.not(Set.copyOf(holds)::contains);
        if (places == null) return _ -> false;
        Set<String> kept = Set.copyOf(places);
        return id -> !kept.contains(Holds.placeOf(id));
    }

    /** Each order of magnitude is equally likely. */
    long drawHoldNanos(RandomGenerator random) {
        double shortest = 5_000;
        return (long) (shortest * StrictMath.pow(longestHoldNanos / shortest, random.nextDouble()));
    }
}
