package simulation.threads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import kit.Unchecked;
import kit.verdict.ClientLibrary;
import probe.ClassSites;
import probe.CodeSites.Site;
import probe.EntryListener;
import probe.HostedProbe;
import simulation.kernel.Kernel;
import simulation.kernel.SimNode;
import simulation.kernel.SimThread;
import trace.Tracee;

/**
 * Holds threads at the entries of some functions, or at drawn sites inside them. A function rests after each
 * preemption, without a trap. So a rare function is preempted as soon as it runs, and a frequent one costs little.
 */
final class EntryPreemptions implements Interference, EntryListener {
    /** A function's rest grows by this factor with each preemption, which bounds the cost of a long wait. */
    private static final double REST_GROWTH = 1.3;
    /** Calls come in bursts that take no virtual time, and the first of a burst must not be the only one to be hit. */
    private static final int[] SKIPPED_CALLS = {0, 0, 0, 0, 0, 0, 1, 1, 2, 4};
    /** A delay is the longest one, halved up to so many times. */
    private static final int MAX_HALVINGS = 6;
    /** The mean rest grows by this for each function, which bounds the node's rate of preemptions. */
    private static final long REST_NANOS = Duration.ofMillis(10).toNanos();

    /** So many sites are drawn at once, since a call passes only some of them. */
    private static final int SITES_PER_CALL = 4;

    private static final boolean FINDS_SITES = ClientLibrary.ICED.isPresent();

    private final Kernel kernel;
    private final SiteTraps traps;
    private final SimNode node;
    private final HostedProbe probe;
    private final long longestNanos;
    private final HoldBudget budget;
    /** The functions that do not rest, each with the number of calls that still pass. */
    private final Map<String, Integer> awaited = new LinkedHashMap<>();

    private final int functionCount;
    private final List<Holds.Hold> holds = new ArrayList<>();
    private final Map<String, Double> restFactors = new HashMap<>();
    private boolean hasEnded;

    EntryPreemptions(
            Kernel kernel,
            SiteTraps traps,
            SimNode node,
            HostedProbe probe,
            List<String> functions,
            long longestNanos) {
        this.traps = traps;
        this.kernel = kernel;
        this.node = node;
        this.probe = probe;
        this.longestNanos = longestNanos;
        budget = new HoldBudget(kernel.now(), longestNanos);
        functionCount = functions.size();
        probe.reportEntriesTo(this);
        functions.forEach(this::arm);
    }

    /** Each function has its own stream, so that a step with fewer functions repeats the draws of the others. */
    private RandomGenerator randomOf(String function) {
        return node.random("preemptions at " + function);
    }

    private void arm(String function) {
        if (hasEnded) return;
        awaited.put(function, SKIPPED_CALLS[randomOf(function).nextInt(SKIPPED_CALLS.length)]);
        probe.setTrap(function);
    }

    @Override
    public Set<String> awaited() {
        return awaited.keySet();
    }

    @Override
    public void entered(Tracee tracee, String function) {
        if (!isDue(function)) return;
        SimThread thread = traps.threadOf(tracee);
        if (thread.node() != node) return;
        long nanos = drawAndRest(function);
        RandomGenerator random = randomOf(function);
        List<Site> sites = random.nextBoolean() && FINDS_SITES
                ? Unchecked.get(() -> traps.sitesAhead(tracee, function))
                : List.of();
        if (sites.isEmpty()) hold(thread, function, nanos).ifPresent(hold -> tracee.holdUntil(hold::isOver));
        else
            random.ints(SITES_PER_CALL, 0, sites.size())
                    .mapToObj(sites::get)
                    .forEach(site -> traps.arm(tracee.program(), site, next -> holdAt(next, site, nanos)));
    }

    private void holdAt(Tracee tracee, Site site, long nanos) {
        if (hasEnded) return;
        hold(traps.threadOf(tracee), site.function(), nanos).ifPresent(hold -> {
            hold.locateBy(traps.sourceOf(tracee.program(), site));
            tracee.holdUntil(hold::isOver);
        });
    }

    /** The agent of a JVM has reported the entry by a system call. */
    void enteredInJvm(SimThread thread, String function) {
        if (!awaited.containsKey(function) || !isDue(function)) return;
        long nanos = drawAndRest(function);
        RandomGenerator random = randomOf(function);
        Optional<JvmSites> jvm =
                JvmTraps.sitesOf(thread).filter(it -> !it.idsIn(function).isEmpty() && random.nextBoolean());
        if (jvm.isEmpty()) {
            var _ = hold(thread, function, nanos);
            return;
        }
        List<Integer> ids = jvm.get().idsIn(function);
        random.ints(SITES_PER_CALL, 0, ids.size())
                .map(ids::get)
                .forEach(id -> jvm.get()
                        .arm(id, (byte) 1, next -> holdAt(next, jvm.get().get(id), nanos)));
    }

    private boolean holdAt(SimThread thread, ClassSites.Site site, long nanos) {
        Optional<Holds.Hold> hold = hasEnded ? Optional.empty() : hold(thread, site.function(), nanos);
        hold.ifPresent(it -> it.locateBy(() -> Optional.of(site.line())));
        return hold.isPresent();
    }

    private boolean isDue(String function) {
        return awaited.merge(function, -1, Integer::sum) < 0;
    }

    /** Returns the length of a hold. */
    private long drawAndRest(String function) {
        RandomGenerator random = randomOf(function);
        long limit = longestNanos >> random.nextInt(MAX_HALVINGS);
        long nanos = budget.grant(kernel.now(), random.nextLong(limit / 2, limit));
        double factor = restFactors.merge(function, 1.0, (earlier, _) -> earlier * REST_GROWTH);
        double rest = factor * random.nextLong(functionCount * (2 * REST_NANOS + nanos));
        awaited.remove(function);
        kernel.clock().after((long) (2 * nanos + rest), () -> arm(function));
        return nanos;
    }

    private Optional<Holds.Hold> hold(SimThread thread, String function, long nanos) {
        Optional<Holds.Hold> hold = kernel.get(Holds.class).begin(thread, function, nanos);
        hold.ifPresent(holds::add);
        return hold;
    }

    /** The remaining traps go as they are hit. */
    @Override
    public void end() {
        hasEnded = true;
        awaited.clear();
        holds.forEach(Holds.Hold::end);
    }

    @Override
    public Optional<String> witness() {
        if (holds.isEmpty()) return Optional.empty();
        String others = holds.size() == 1 ? "" : ", and " + (holds.size() - 1) + " more";
        return Optional.of(holds.getFirst().preemption() + others);
    }
}
