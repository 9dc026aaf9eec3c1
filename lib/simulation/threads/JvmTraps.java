package simulation.threads;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kit.simulated.Simulator;
import probe.AgentJar;
import probe.ClassSites.Site;
import probe.agent.SiteMemory;
import simulation.kernel.Kernel;
import simulation.kernel.Key;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;
import simulation.machine.Sandbox;

/**
 * Gives JVMs the agent that stops threads inside methods, as {@link SiteTraps} does for native code. Under a plan, each
 * JVM gets it, and is held at a drawn share of its sites. Otherwise a JVM asks for it by {@link
 * Simulator#JAVA_AGENT_VARIABLE}, and its sites are armed on request.
 */
public final class JvmTraps implements Lifecycle, SwitchListener {
    private static final Key<JvmSites> JVM = new Key<>();
    private static final Path JAR = Path.of("/run/casebook-java/agent.jar");

    private final Kernel kernel;
    private final Set<JvmSites> open = new HashSet<>();
    private final Set<Site> observed = new HashSet<>();

    private Optional<Draw> draw = Optional.empty();
    private Optional<Consumer<Site>> observer = Optional.empty();

    /** The inputs from which a plan of holds is drawn. */
    private record Draw(SiteHolds holds, AgentJar agent, int sparseness, Optional<Set<String>> places) {}

    JvmTraps(Kernel kernel) {
        this.kernel = kernel;
        kernel.add(this);
        kernel.onSwitch(this);
        kernel.onClose(() -> open.forEach(JvmSites::close));
    }

    /** Busy threads yield under each policy, but only {@link ThreadPlan.Policy#SITES} holds any. */
    public void follow(ThreadPlan plan, AgentJar agent) {
        draw = Optional.of(new Draw(
                new SiteHolds(kernel, plan),
                agent,
                SiteHolds.drawSparseness(kernel.random("Java sites")),
                Optional.ofNullable(plan.places()).map(Set::copyOf)));
    }

    /** Empty unless its process is a JVM with the agent. */
    static Optional<JvmSites> sitesOf(SimThread thread) {
        return Optional.ofNullable(thread.process().get(JVM));
    }

    void reportTo(Consumer<Site> given) {
        observer = Optional.of(given);
    }

    /** Lets the observer see the next pass through each site of all JVMs. That does not change the run. */
    void observeAllSites() {
        observed.clear();
    }

    @Override
    public void programLoaded(SimThread thread) throws IOException {
        release(thread.process());
        Optional<Path> ofNode =
                thread.process().variable(Simulator.JAVA_AGENT_VARIABLE).map(Path::of);
        if (draw.isEmpty() && ofNode.isEmpty()) return;
        Sandbox sandbox = kernel.get(Sandbox.class);
        if (!JvmLaunch.takesAgent(thread, sandbox)) return;
        Files.createDirectories(sandbox.outerPath(JAR.getParent()));
        if (draw.isPresent() && Files.notExists(sandbox.outerPath(JAR)))
            Files.copy(Path.of(draw.get().agent.prepare().getFirst()), sandbox.outerPath(JAR));
        Path file = JAR.resolveSibling(kernel.now() + SiteMemory.SUFFIX); // no two programs start at the same time
        var jvm = new JvmSites(sandbox.outerPath(file), draw.isPresent());
        open.add(jvm);
        thread.process().set(JVM, jvm);
        JvmLaunch.addAgent(thread, draw.isPresent() ? JAR : ofNode.get(), file);
    }

    @Override
    public void processEnded(SimProcess process) {
        release(process);
    }

    private void release(SimProcess process) {
        if (!open.remove(process.get(JVM))) return;
        process.get(JVM).close();
        process.set(JVM, null);
    }

    @Override
    public void resuming(SimThread thread) {
        JvmSites jvm = thread.process().get(JVM);
        if (jvm != null) jvm.beginTurn(BusyJavaThread.allowedVisits(thread));
    }

    @Override
    public void stopped(SimThread thread) {
        JvmSites jvm = thread.process().get(JVM);
        if (jvm == null) return;
        observer.ifPresent(it ->
                jvm.latestVisits(SiteMemory.LOG_ENTRIES).filter(observed::add).forEach(it));
        switch (jvm.request()) {
            case SiteMemory.NO_REQUEST -> {}
            case SiteMemory.YIELD -> BusyJavaThread.suspend(thread, jvm, kernel.clock());
            case SiteMemory.INSTRUMENT -> {
                IntStream added = jvm.instrumentClass();
                draw.ifPresent(it -> added.filter(id -> isDrawn(it, jvm, id)).forEach(id -> arm(it.holds, jvm, id)));
            }
            default -> {
                observer.ifPresent(it -> it.accept(jvm.get(jvm.request())));
                // a dropped hold must not let another thread run
                if (!jvm.takeAction(jvm.request()).test(thread)) kernel.runNext(thread);
            }
        }
    }

    /** The size of the program is that of the classes that it has loaded so far. */
    private boolean isDrawn(Draw from, JvmSites jvm, int id) {
        if (from.holds.plan.policy() != ThreadPlan.Policy.SITES) return false;
        if (from.places.isPresent())
            return from.places.get().contains(jvm.get(id).place());
        return kernel.random("Java sites").nextInt(SiteHolds.sitesPerTrap(jvm.count(), from.sparseness)) == 0;
    }

    /** Each pass is held with a chance of one half, since the first of a burst must not be the only one. */
    private static void arm(SiteHolds holds, JvmSites jvm, int id) {
        String place = jvm.get(id).place();
        long coins = holds.gathers ? 1 : holds.randomOf(place).nextLong();
        jvm.arm(
                id,
                (byte) (1 + Long.numberOfTrailingZeros(coins)),
                thread ->
                        holds.reached(thread, place, () -> arm(holds, jvm, id)).isPresent());
    }
}
