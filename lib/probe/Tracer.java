package probe;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kit.Case;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.StringUtils;

/** The native back end. Its thread traces a process with all its threads and descendants, until they have ended. */
final class Tracer implements Backend {
    private static final Duration HOLD_POLL = Duration.ofNanos(200_000);
    /** Each process needs its own trap for each function. */
    private static final int MAX_WATCHED_TRAPS = 10_000;

    private final Case c;
    private final Catalog catalog;
    private final Consumer<String> calls;
    private final Consumer<String> obstacles;
    private final Ptrace ptrace = new Ptrace();
    private final Map<Integer, AddressSpace> processes = new HashMap<>();
    private final Map<Integer, Integer> processOfThread = new HashMap<>();
    /** Threads that pass a breakpoint before its Nth call, with the function that needs its trap back. */
    private final Map<Integer, String> stepping = new HashMap<>();

    private final Map<Integer, Breakpoint> held = new HashMap<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    /** They also get traps in a program that is still loading. */
    private Set<String> watched = Set.of();

    private Breakpoint breakpoint = new Breakpoint(1);

    Tracer(Case c, Catalog catalog, Consumer<String> calls, Consumer<String> obstacles) {
        this.c = c;
        this.catalog = catalog;
        this.calls = calls;
        this.obstacles = obstacles;
    }

    /** The process must have one thread, and must not have begun its program. */
    void attach(long process) {
        var attached = new CompletableFuture<Boolean>();
        Thread.ofPlatform().daemon().name("tracer-" + process).start(() -> {
            attached.complete(ptrace.attach((int) process));
            try {
                trace();
            } catch (RuntimeException | Error e) {
                c.abort("the tracer failed: " + e); // its tracees die with it, which must not count against them
            }
        });
        if (!attached.join())
            obstacles.accept("ptrace is denied; see kernel.yama.ptrace_scope and the seccomp profile");
    }

    private void trace() {
        while (true) {
            Ptrace.Status status = ptrace.next(held.isEmpty());
            if (status.thread() < 0) return;
            if (status.thread() > 0) handle(status);
            else LockSupport.parkNanos(HOLD_POLL.toNanos());
            for (int thread : List.copyOf(held.keySet())) {
                if (!held.get(thread).isReleased()) continue;
                held.remove(thread);
                ptrace.resume(thread, 0);
            }
        }
    }

    private synchronized void handle(Ptrace.Status status) {
        int thread = status.thread();
        paused.remove(thread);
        String passed = stepping.remove(thread);
        if (passed != null) setTrap(passed, true);
        try {
            if (status.hasEnded()) forget(thread);
            else if (status.event() == Ptrace.EVENT_EXEC) beginProgram(thread);
            else if (status.event() == Ptrace.EVENT_STOP) handleStop(thread, status.signal());
            else if (status.event() != 0) ptrace.resume(thread, 0);
            else if (status.signal() == Ptrace.SIGTRAP) handleTrap(thread);
            else ptrace.resume(thread, status.signal());
        } catch (IOException _) {
            // it was killed meanwhile, or its memory may not be read
            ptrace.resume(thread, status.event() == 0 ? status.signal() : 0);
        }
    }

    private void forget(int thread) {
        held.remove(thread);
        processOfThread.remove(thread);
        Optional.ofNullable(processes.remove(thread)).ifPresent(AddressSpace::close);
    }

    /** With SIGTRAP, the thread is new or was continued. Any other signal has stopped its whole process. */
    private void handleStop(int thread, int signal) throws IOException {
        if (signal == Ptrace.SIGTRAP) {
            spaceOf(thread);
            ptrace.resume(thread, 0);
        } else {
            ptrace.leaveStopped(thread);
            paused.add(thread);
        }
    }

    private void beginProgram(int process) throws IOException {
        forget(process);
        var space = new AddressSpace(process, catalog);
        processes.put(process, space);
        List<AddressSpace.Mapping> loaded = space.scan();
        boolean checksLeaks = space.images().anyMatch(ElfImage::checksLeaks);
        if (checksLeaks) obstacles.accept("a leak sanitizer does not work under ptrace");
        if (checksLeaks || space.images().anyMatch(image -> OwnCode.isUntraced(image.path))) {
            forget(process);
            ptrace.detach(process);
            return;
        }
        prepare(space, loaded);
        ptrace.resume(process, 0);
    }

    private void prepare(AddressSpace space, List<AddressSpace.Mapping> loaded) throws IOException {
        for (AddressSpace.Mapping mapping : loaded) {
            Set<String> own = mapping.image().ownFunctions().keySet();
            space.prepare(
                    mapping,
                    it -> breakpoint.awaits(it)
                            || watched.contains(it)
                            || (own.contains(it) && !catalog.reached.contains(it)));
        }
    }

    /** A forked process has inherited the traps of its parent. */
    private AddressSpace spaceOf(int thread) throws IOException {
        if (!processOfThread.containsKey(thread)) {
            Path status = OperatingSystem.here().folder(thread).resolve("status");
            String text = Files.readString(status, StandardCharsets.ISO_8859_1);
            processOfThread.put(thread, Integer.valueOf(StringUtils.substringBetween(text, "\nTgid:\t", "\n")));
        }
        int process = processOfThread.get(thread);
        if (!processes.containsKey(process)) {
            var forked = new AddressSpace(process, catalog);
            processes.put(process, forked);
            forked.scan();
            breakpoint.functions.stream().filter(breakpoint::awaits).forEach(it -> forked.setTrap(it, true));
        }
        return processes.get(process);
    }

    private void handleTrap(int thread) throws IOException {
        int cause = ptrace.trapCause(thread);
        if (cause != Ptrace.BY_INSTRUCTION) {
            ptrace.resume(thread, cause == Ptrace.BY_STEP ? 0 : Ptrace.SIGTRAP);
            return;
        }
        AddressSpace space = spaceOf(thread);
        long address = ptrace.position(thread) - 1;
        Optional<String> function = space.functionAt(address);
        if (space.isLoaderHook(address)) {
            prepare(space, space.scan());
            ptrace.returnAtOnce(thread);
            ptrace.resume(thread, 0);
        } else if (function.isPresent()) {
            ptrace.jump(thread, address);
            enter(thread, function.get());
        } else {
            ptrace.resume(thread, Ptrace.SIGTRAP); // the server's own
        }
    }

    private void enter(int thread, String function) {
        setTrap(function, false);
        calls.accept(function);
        if (!breakpoint.awaits(function)) {
            ptrace.resume(thread, 0);
        } else if (breakpoint.count(function)) {
            held.put(thread, breakpoint);
        } else {
            stepping.put(thread, function);
            ptrace.step(thread);
        }
    }

    private void setTrap(String function, boolean set) {
        processes.values().forEach(space -> space.setTrap(function, set));
    }

    /** The system shows a paused tracee in the same state as one that its tracer has stopped. */
    boolean isPaused(long process) {
        return paused.contains((int) process);
    }

    @Override
    public synchronized Set<FunctionTable> tables() {
        return processes.values().stream()
                .flatMap(AddressSpace::images)
                .filter(image -> !image.ownFunctions().isEmpty())
                .collect(Collectors.toSet());
    }

    @Override
    public synchronized void watch(List<String> functions) {
        watched = functions.stream()
                .limit(MAX_WATCHED_TRAPS / Math.max(1, processes.size()))
                .collect(Collectors.toSet());
        watched.forEach(it -> setTrap(it, true));
    }

    @Override
    public synchronized void arm(Breakpoint current, String function) {
        breakpoint = current;
        setTrap(function, true);
    }
}
