package crash.command;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kit.TextFile;
import kit.Unchecked;
import kit.os.OperatingSystem;
import trace.Program;
import trace.Syscall;
import trace.SyscallRule;
import trace.ThreadStatus;
import trace.TraceListener;
import trace.Tracee;
import trace.Tracer;

/** Distinguishes the processes that may still write from idle helpers, which only a request could wake. */
final class BackgroundWork implements TraceListener {
    /** They have timers, but only to expire their keys. */
    private static final Set<String> AGENTS = Set.of("ssh-agent", "gpg-agent", "keyboxd", "scdaemon", "dirmngr");
    /** The calls alarm, setitimer, timer_settime and timerfd_settime. */
    private static final List<Integer> TIMER_CALLS = List.of(37, 38, 223, 286);

    private final Set<Program> withTimers = ConcurrentHashMap.newKeySet();
    private volatile Tracer tracer;
    private Map<Integer, String> lastSwitches = Map.of();

    /** The name of a process that is not idle. A thread is idle once two calls have found it in the same wait. */
    Optional<String> busyProcess() {
        Map<Integer, String> switches = new HashMap<>();
        Optional<String> busy = Optional.empty();
        for (Tracee thread : tracer.threads()) {
            String name = read(thread.program().pid(), "comm");
            if (AGENTS.contains(name)) continue;
            String count =
                    Unchecked.orElse("", () -> ThreadStatus.of(thread.id()).field("voluntary_ctxt_switches"));
            switches.put(thread.id(), count);
            if (!count.equals(lastSwitches.get(thread.id())) || !waitsForRequest(thread)) busy = Optional.of(name);
        }
        lastSwitches = switches;
        return busy;
    }

    private boolean waitsForRequest(Tracee thread) {
        return !withTimers.contains(thread.program())
                && waitsWithoutTimeout(read(thread.id(), "syscall"))
                && OperatingSystem.here().connections(thread.program().pid()).isEmpty();
    }

    /** The line has the number of the thread's system call, and its arguments. */
    private static boolean waitsWithoutTimeout(String line) {
        List<String> words = List.of(line.split(" "));
        return switch (words.getFirst()) {
            case "43", "288", "61", "247", "34", "130" -> true; // accept, accept4, wait4, waitid, pause, sigsuspend
            case "7" -> words.get(3).endsWith("ffffffff"); // poll
            case "232", "281" -> words.get(4).endsWith("ffffffff"); // epoll_wait, epoll_pwait
            case "271" -> words.get(3).equals("0x0"); // ppoll
            case "202" -> words.get(4).equals("0x0"); // futex
            case "23", "270" -> words.get(5).equals("0x0"); // select, pselect6
            default -> false;
        };
    }

    private static String read(int thread, String name) {
        Path file = OperatingSystem.here().folder(thread).resolve(name);
        return Unchecked.orElse("", () -> TextFile.of(file).strip());
    }

    @Override
    public List<SyscallRule> syscalls() {
        return TIMER_CALLS.stream().map(SyscallRule::always).toList();
    }

    @Override
    public void syscallEntered(Syscall call) {
        withTimers.add(call.thread().program());
    }

    @Override
    public void attached(Tracer given) {
        tracer = given;
    }
}
