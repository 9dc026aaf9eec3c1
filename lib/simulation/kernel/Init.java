package simulation.kernel;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.simulated.Simulator;
import org.apache.commons.lang3.StringUtils;
import trace.Register;
import trace.ScheduledThread;
import trace.ThreadStatus;

/**
 * Makes process 1 start the command, by injected calls. It runs no code of its own, so the command gets exactly the
 * given environment.
 */
final class Init {
    static final int STDERR = 2;

    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int ADDR_NO_RANDOMIZE = 0x40000;
    private static final int LAST_SIGNAL = 64;
    private static final int SIGACTION_BYTES = 32;
    private static final int X_OK = 1;

    private final Kernel kernel;
    private final SimThread init;
    private final DrivenThread driven;
    private final Command command;

    Init(Kernel kernel, ScheduledThread control, Command command) {
        this.kernel = kernel;
        this.command = command;
        init = kernel.tree.addInit(control);
        driven = DrivenThread.init(kernel);
    }

    /** Returns the command's process, before the first instruction of its program. */
    SimProcess startCommand() throws IOException {
        require(Sys.PERSONALITY, ADDR_NO_RANDOMIZE);
        init.inject(Sys.SETSID);
        resetSignals();
        openStreams();
        kernel.tree.report(it -> it.initStarted(init));
        long entered = init.inject(Sys.CHDIR, driven.push(command.directory().toString()));
        if (entered < 0) throw cannotStart(command.directory() + " cannot be entered", entered);
        long program = findProgram();
        long arguments = driven.pushAll(command.line());
        long variables = driven.pushAll(variables());
        init.control.call().replace(Sys.FORK.number());
        if (init.control.finishCall() != ScheduledThread.Stop.CHILD)
            throw cannotStart("fork failed", init.tracee().get(Register.RAX));
        SimThread child = kernel.tree.addChild(init, CloneRequest.FORK);
        init.control.finishCall();
        child.control.call().replace(Sys.EXECVE.number(), program, arguments, variables);
        if (child.control.finishCall() != ScheduledThread.Stop.PROGRAM)
            throw cannotStart("exec failed", child.tracee().get(Register.RAX));
        kernel.tree.loadProgram(child);
        return child.process();
    }

    /** Ignored and blocked signals are inherited from the program that has started this JVM. */
    private void resetSignals() throws IOException {
        ThreadStatus status = ThreadStatus.of(init.outerTid());
        long defaultAction = init.push(new byte[SIGACTION_BYTES]);
        for (int signal = 1; signal <= LAST_SIGNAL; signal++)
            if (status.ignores(signal)) require(Sys.RT_SIGACTION, signal, defaultAction, 0, Long.BYTES);
        init.setSignalMask(0);
    }

    private void openStreams() {
        move(require(Sys.OPEN, driven.push("/dev/null")), STDIN);
        openOutput();
        require(Sys.DUP2, STDOUT, STDERR);
    }

    private void openOutput() {
        long ends = init.push(new byte[2 * Integer.BYTES]);
        require(Sys.PIPE, ends);
        int readingEnd = init.memory().readInt(ends);
        int borrowed = init.process().borrow(readingEnd);
        if (borrowed < 0) throw unavailable(Sys.PIDFD_GETFD, borrowed);
        kernel.scheduler.output.connect(borrowed, command.output());
        require(Sys.CLOSE, readingEnd);
        move(init.memory().readInt(ends + Integer.BYTES), STDOUT);
    }

    private void move(long from, int to) {
        if (from == to) return;
        require(Sys.DUP2, from, to);
        require(Sys.CLOSE, from);
    }

    private long findProgram() {
        String name = command.line().getFirst();
        if (name.contains("/")) return driven.push(name);
        for (String folder : StringUtils.split(command.environment().getOrDefault("PATH", ""), ':')) {
            long path = driven.push(folder + "/" + name);
            if (init.inject(Sys.ACCESS, path, X_OK) == 0) return path;
        }
        throw cannotStart("it is not on the PATH", -Errno.ENOENT);
    }

    private List<String> variables() {
        Map<String, String> sorted = new TreeMap<>(command.environment());
        sorted.put(Simulator.INSIDE_VARIABLE, "1");
        return sorted.entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue())
                .toList();
    }

    private long require(Sys call, long... arguments) {
        long result = init.inject(call, arguments);
        if (result < 0) throw unavailable(call, result);
        return result;
    }

    private RunEnded unavailable(Sys call, long result) {
        String reason = "the system call " + call + " fails with " + Errno.name((int) -result);
        kernel.scheduler.end(Ending.UNAVAILABLE, reason + "; see the version of Linux and the seccomp profile");
        return new RunEnded();
    }

    private RunEnded cannotStart(String cause, long result) {
        String reason = "cannot start " + command.line().getFirst() + ": " + cause;
        kernel.scheduler.end(Ending.FAILED, reason + " (" + Errno.name((int) -result) + ")");
        return new RunEnded();
    }
}
