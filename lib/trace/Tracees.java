package trace;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The threads and processes of a tracer. It tells the listeners when processes come and go. */
final class Tracees {
    private static final int KILL = 62;

    private final Ptrace ptrace;
    private final List<TraceListener> listeners;
    private final Map<Integer, Tracee> threads = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Map<Integer, Program> programs = new ConcurrentHashMap<>();
    private volatile boolean areKilled;

    Tracees(Ptrace ptrace, List<TraceListener> listeners) {
        this.ptrace = ptrace;
        this.listeners = listeners;
    }

    Optional<Tracee> find(int id) {
        return Optional.ofNullable(threads.get(id));
    }

    /** Adds the thread if it is new. */
    Tracee get(int id) throws IOException {
        Tracee known = threads.get(id);
        if (known != null) return known;
        ThreadStatus status = ThreadStatus.of(id);
        if (!programs.containsKey(status.process())) {
            var forked = new Program(status.process(), Optional.ofNullable(programs.get(status.parent())));
            programs.put(forked.pid(), forked);
            for (TraceListener listener : listeners) listener.processStarted(forked);
        }
        return add(id, programs.get(status.process()));
    }

    /** The process stays listed throughout, since other threads may inspect or signal it at any time. */
    Tracee replaceAfterExec(int process) {
        reportEnd(programs.get(process), false);
        var program = new Program(process, Optional.empty());
        programs.put(process, program);
        return add(process, program);
    }

    private Tracee add(int id, Program program) {
        var thread = new Tracee(id, program, ptrace);
        threads.put(id, thread);
        if (areKilled) RawSyscall.call(KILL, program.pid(), Ptrace.SIGKILL);
        return thread;
    }

    /** Linux reports the end of a process's first thread after that of all others. */
    void remove(int id, boolean failed) {
        threads.remove(id);
        reportEnd(programs.remove(id), failed);
    }

    /** The program may be null. */
    private void reportEnd(Program program, boolean failed) {
        if (program == null) return;
        program.close(failed);
        listeners.forEach(it -> it.programEnded(program));
    }

    List<Tracee> all() {
        return List.copyOf(threads.values());
    }

    void signalAll(int signal) {
        for (int process : programs.keySet()) RawSyscall.call(KILL, process, signal);
    }

    void killAll() {
        areKilled = true;
        signalAll(Ptrace.SIGKILL);
    }

    void clear() {
        programs.values().forEach(program -> program.close(false));
        programs.clear();
        threads.clear();
    }
}
