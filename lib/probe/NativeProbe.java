package probe;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import trace.Program;
import trace.Register;
import trace.TraceListener;
import trace.TracedProcess;
import trace.Tracee;
import trace.Tracer;

/** The native back end. It sets traps at the functions of a traced process and its descendants. */
final class NativeProbe implements NativeBackend, TraceListener {
    /** Each process needs its own trap for each function. */
    private static final int MAX_WATCHED_TRAPS = 10_000;

    private static final int SAMPLED_CODE_BYTES = 1 << 17;

    private final Consumer<String> notes;
    private final Catalog catalog;
    private final Consumer<Throwable> failures;
    private final Consumer<String> calls;
    private final Consumer<String> obstacles;
    /** The probed programs. Another listener may keep further ones traced. */
    private final Map<Program, AddressSpace> processes = new LinkedHashMap<>();
    /** They also get traps in a program that is still loading. */
    private Set<String> watched = Set.of();

    private EntryListener entries = Set::of;
    private volatile Breakpoint breakpoint = new Breakpoint(1);
    private volatile Optional<Tracer> tracer = Optional.empty();

    NativeProbe(
            Consumer<String> notes,
            Catalog catalog,
            Consumer<Throwable> failures,
            Consumer<String> calls,
            Consumer<String> obstacles) {
        this.notes = notes;
        this.catalog = catalog;
        this.failures = failures;
        this.calls = calls;
        this.obstacles = obstacles;
    }

    @Override
    public Process start(ProcessBuilder builder, List<TraceListener> others) throws IOException {
        return TracedProcess.start(
                builder, Stream.concat(Stream.of(this), others.stream()).toList());
    }

    @Override
    public void attached(Tracer given) {
        tracer = Optional.of(given);
    }

    @Override
    public void denied(String reason) {
        obstacles.accept(reason);
    }

    @Override
    public void failed(Throwable cause) {
        failures.accept(cause);
    }

    @Override
    public synchronized boolean programLoaded(Tracee thread) throws IOException {
        var space = new AddressSpace(thread.program(), catalog);
        if (!canWriteCode(thread, space) || !prepareProgram(space)) return false;
        processes.put(thread.program(), space);
        return true;
    }

    @Override
    public synchronized void programEnded(Program program) {
        processes.remove(program);
    }

    /** Tries it with a write that changes nothing. */
    private boolean canWriteCode(Tracee thread, AddressSpace space) {
        try {
            long address = thread.get(Register.RIP);
            space.memory().write(address, space.memory().read(address, 1).get());
            return true;
        } catch (IOException e) {
            if (thread.isStopped()) noteRefusal(e);
            return false;
        }
    }

    private void noteRefusal(IOException e) {
        String reason = "the probes cannot write to the code of a process: " + e.getMessage();
        obstacles.accept(reason);
        notes.accept(reason);
    }

    /** Returns whether the program is to be probed. */
    private boolean prepareProgram(AddressSpace space) throws IOException {
        List<AddressSpace.Mapping> loaded = space.scan();
        boolean checksLeaks = space.images().anyMatch(ElfImage::checksLeaks);
        if (checksLeaks) obstacles.accept("a leak sanitizer does not work under ptrace");
        if (checksLeaks || space.images().anyMatch(image -> OwnCode.isUntraced(image.path))) return false;
        prepare(space, loaded);
        return true;
    }

    private void prepare(AddressSpace space, List<AddressSpace.Mapping> loaded) throws IOException {
        for (AddressSpace.Mapping mapping : loaded) {
            ElfImage image = mapping.image();
            Set<String> own = image.ownFunctions().keySet();
            space.prepare(
                    mapping,
                    catalog.coverageSample
                            .map(random -> image.drawNeighbours(random, SAMPLED_CODE_BYTES))
                            .orElseGet(() -> image.entriesBetween(0, Integer.MAX_VALUE)),
                    it -> watched.contains(it) || (own.contains(it) && !catalog.reached.contains(it)));
            for (String function : awaited()) space.setTrap(mapping, function, true);
            if (catalog.coverageSample.isPresent())
                for (String function : watched) space.setTrap(mapping, function, true);
        }
    }

    private List<String> awaited() {
        Breakpoint current = breakpoint;
        return Stream.concat(current.functions.stream().filter(current::awaits), entries.awaited().stream())
                .toList();
    }

    @Override
    public synchronized void processStarted(Program program) throws IOException {
        if (program.parent().filter(parent -> !processes.containsKey(parent)).isPresent()) return;
        var forked = new AddressSpace(program, catalog);
        program.parent().map(processes::get).ifPresent(forked::inherit);
        processes.put(program, forked);
        if (!program.isAccessible()) return; // that does no harm unless it meets a trap
        forked.scan();
        for (String function : awaited()) forked.setTrap(function, true);
    }

    @Override
    public synchronized boolean trapped(Tracee thread) throws IOException {
        AddressSpace space = processes.get(thread.program());
        if (space == null) return false;
        long address = thread.get(Register.RIP) - 1;
        Optional<ElfImage.Entry> entry = space.entryAt(address);
        if (space.isLoaderHook(address)) {
            prepare(space, space.scan());
            returnAtOnce(thread, space);
        } else if (entry.isPresent()) {
            space.memory().write(address, entry.get().original());
            thread.set(Register.RIP, address);
            enter(thread, entry.get().function());
        } else {
            return false;
        }
        return true;
    }

    /** Returns from a function that the thread has only just entered. */
    private void returnAtOnce(Tracee thread, AddressSpace space) throws IOException {
        long stack = thread.get(Register.RSP);
        thread.set(Register.RIP, space.memory().readLong(stack));
        thread.set(Register.RSP, stack + Long.BYTES);
    }

    private void enter(Tracee thread, String function) {
        setTrap(function, false);
        calls.accept(function);
        Breakpoint current = breakpoint;
        if (current.awaits(function) && current.count(function)) thread.holdUntil(current::isReleased);
        if (entries.awaited().contains(function)) entries.entered(thread, function);
        if (current.awaits(function) || entries.awaited().contains(function))
            thread.step(() -> setTrap(function, true));
    }

    void reportEntriesTo(EntryListener listener) {
        entries = listener;
    }

    void setTrap(String function, boolean set) {
        for (AddressSpace space : processes.values()) {
            try {
                space.setTrap(function, set);
            } catch (IOException e) {
                noteRefusal(e);
            }
        }
    }

    /** Without a tracer of its own, it has no processes yet, or the simulator calls it on the tracing thread. */
    private void onTracer(Runnable work) {
        tracer.ifPresentOrElse(it -> it.await(work), work);
    }

    @Override
    public Set<FunctionTable> tables() {
        return Set.copyOf(ownImages());
    }

    /** The loaded images with own functions, those of the oldest process first. */
    synchronized List<ElfImage> ownImages() {
        return processes.values().stream()
                .flatMap(AddressSpace::images)
                .filter(image -> !image.ownFunctions().isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public void watch(List<String> functions) {
        onTracer(() -> {
            watched = functions.stream()
                    .limit(MAX_WATCHED_TRAPS / Math.max(1, processes.size()))
                    .collect(Collectors.toSet());
            watched.forEach(it -> setTrap(it, true));
        });
    }

    @Override
    public void arm(Breakpoint current, String function) {
        breakpoint = current;
        onTracer(() -> setTrap(function, true));
    }
}
