package simulation.threads;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import kit.Unchecked;
import probe.CodeSites;
import probe.CodeSites.Site;
import probe.ProbeService;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import trace.Program;
import trace.Register;
import trace.TraceListener;
import trace.Tracee;

/**
 * Holds threads at a drawn share of the {@link CodeSites} of each process. Unlike function entries, these include
 * inlined locks and plain accesses.
 */
public final class SiteTraps implements Lifecycle, TraceListener {
    private static final byte BREAKPOINT = (byte) 0xcc;

    private final Kernel kernel;
    private final Optional<SiteHolds> holds;
    private final Map<Program, Code> programs = new HashMap<>();
    private Optional<Observer> observer = Optional.empty();

    /** Is told of each trap that a thread reaches. */
    interface Observer {
        void reached(SimThread thread, Site site, CodeSites.Loaded code);
    }

    /** An armed site has an action for its next pass. Any other trap is only for the observer. */
    private record Code(CodeSites.Loaded loaded, Map<Site, Consumer<Tracee>> armed) {}

    /** Without a plan, it sets traps only on request. */
    SiteTraps(Kernel kernel, Optional<ThreadPlan> plan) {
        this.kernel = kernel;
        holds = plan.map(it -> new SiteHolds(kernel, it));
        kernel.add(this);
        kernel.listen(this);
    }

    void reportTo(Observer given) {
        observer = Optional.of(given);
    }

    boolean hasSites(SimThread thread) {
        return programs.containsKey(thread.process().program());
    }

    @Override
    public void programLoaded(SimThread thread) throws IOException {
        if (holds.isEmpty() && observer.isEmpty()) return;
        Program program = thread.process().program();
        Optional<Code> code = codeOf(program);
        if (code.isEmpty() || holds.isEmpty()) return;
        List<Site> drawn = draw(holds.get().plan, code.get().loaded.all());
        drawn.forEach(site -> code.get().armed.put(site, tracee -> preempt(tracee, site)));
        setTraps(program, drawn);
    }

    private Optional<Code> codeOf(Program program) throws IOException {
        if (!programs.containsKey(program))
            kernel.get(ProbeService.class)
                    .sitesOf(program)
                    .ifPresent(loaded -> programs.put(program, new Code(loaded, new HashMap<>())));
        return Optional.ofNullable(programs.get(program));
    }

    /** The sites of the function that a thread is entering, after its first instruction. A probe's trap is there. */
    List<Site> sitesAhead(Tracee tracee, String function) throws IOException {
        long address = tracee.get(Register.RIP);
        return codeOf(tracee.program()).map(Code::loaded).stream()
                .flatMap(loaded -> loaded.after((int) (address - loaded.bias())).stream())
                .filter(site -> site.function().equals(function))
                .toList();
    }

    /** Looks up the site's source line when that is asked for, which may be after the program's end. */
    Supplier<Optional<String>> sourceOf(Program program, Site site) {
        CodeSites.Loaded loaded = programs.get(program).loaded;
        return () -> loaded.sourceOf(site);
    }

    private List<Site> draw(ThreadPlan given, Collection<Site> sites) {
        if (given.places() != null) {
            Set<String> places = Set.copyOf(given.places());
            return sites.stream().filter(site -> places.contains(site.place())).toList();
        }
        RandomGenerator random = kernel.random("sites");
        int sitesPerTrap = SiteHolds.sitesPerTrap(sites.size(), SiteHolds.drawSparseness(random));
        boolean withAccesses = random.nextBoolean();
        return sites.stream()
                .filter(site -> (withAccesses || site.synchronizes()) && random.nextInt(sitesPerTrap) == 0)
                .toList();
    }

    /** Lets the observer see the next pass through each site of all processes. That does not change the run. */
    void observeAllSites() {
        programs.forEach((program, code) -> Unchecked.run(() -> setTraps(program, List.copyOf(code.loaded.all()))));
    }

    /** The sites are in ascending order. */
    private void setTraps(Program program, List<Site> sites) throws IOException {
        if (sites.isEmpty()) return;
        int first = sites.getFirst().offset();
        long address = programs.get(program).loaded.bias() + first;
        byte[] bytes = new byte[sites.getLast().offset() - first + 1];
        program.memory().read(address, bytes.length).get(0, bytes);
        sites.forEach(site -> bytes[site.offset() - first] = BREAKPOINT);
        program.memory().write(address, bytes);
    }

    @Override
    public void processStarted(SimProcess child, SimThread creator) {
        Code code = programs.get(creator.process().program());
        if (code != null) programs.put(child.program(), new Code(code.loaded, new HashMap<>(code.armed)));
    }

    @Override
    public void programEnded(Program program) {
        programs.remove(program);
    }

    @Override
    public boolean trapped(Tracee tracee) throws IOException {
        Program program = tracee.program();
        Code code = programs.get(program);
        if (code == null) return false;
        long address = tracee.get(Register.RIP) - 1;
        long offset = address - code.loaded.bias();
        Site site = offset == (int) offset ? code.loaded.at((int) offset).orElse(null) : null;
        if (site == null || (observer.isEmpty() && !code.armed.containsKey(site))) return false;
        program.memory().write(address, site.firstByte());
        tracee.set(Register.RIP, address);
        observer.ifPresent(it -> it.reached(threadOf(tracee), site, code.loaded));
        Optional.ofNullable(code.armed.remove(site)).ifPresent(action -> action.accept(tracee));
        return true;
    }

    private void preempt(Tracee tracee, Site site) {
        SiteHolds rules = holds.orElseThrow();
        Program program = tracee.program();
        Runnable arm = () -> arm(program, site, next -> preempt(next, site));
        // the first pass of a burst must not be the only one to be held
        if (!rules.gathers && rules.randomOf(site.place()).nextBoolean()) tracee.step(arm);
        else rules.reached(threadOf(tracee), site.place(), arm).ifPresent(hold -> tracee.holdUntil(hold::isOver));
    }

    /** The action runs once, for the next thread that reaches the site. */
    void arm(Program program, Site site, Consumer<Tracee> action) {
        Code code = programs.get(program);
        if (code == null) return;
        code.armed.put(site, action);
        Unchecked.quietly(() -> setTraps(program, List.of(site))); // the process may be ending
    }

    SimThread threadOf(Tracee tracee) {
        return kernel.processes().stream()
                .flatMap(process -> process.threads().stream())
                .filter(thread -> thread.tracee() == tracee)
                .findFirst()
                .orElseThrow();
    }
}
