package crash.record;

import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import probe.JvmStacks;
import trace.Program;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;
import trace.Tracee;
import trace.Tracer;

/** Passes the file calls of one traced start to its recorder. */
final class RecorderListener implements TraceListener {
    private static final int EROFS = 30;

    private final Recorder recorder;
    private final Optional<FolderBorder> border;
    private final Optional<FolderGuard> guard;
    private final boolean wantsCallers;
    private Tracer tracer;

    RecorderListener(Recorder recorder, Optional<FolderCopy> copy, boolean wantsCallers) {
        this.recorder = recorder;
        border = copy.map(it -> new FolderBorder(it, new DisposableFiles()));
        guard = copy.filter(it -> !it.isMounted()).map(FolderGuard::new);
        this.wantsCallers = wantsCallers;
    }

    @Override
    public List<SyscallRule> syscalls() {
        return FileSyscall.rules(guard.isPresent() && recorder.guardsReads);
    }

    @Override
    public void prepare(ProcessBuilder builder) {
        if (wantsCallers) JvmStacks.prepare(builder);
    }

    @Override
    public void attached(Tracer given) {
        tracer = given;
        recorder.processes.add(given);
    }

    @Override
    public void denied(String reason) {
        var failure = new RecordingFailure(RecordingFailure.Reason.UNAVAILABLE, reason);
        recorder.fail(failure);
        throw failure;
    }

    @Override
    public void failed(Throwable cause) {
        recorder.fail(cause);
    }

    @Override
    public boolean programLoaded(Tracee thread) {
        if (wantsCallers) recorder.callers.jvmStacks.programLoaded(thread.program());
        return true;
    }

    @Override
    public void programEnded(Program program) {
        recorder.callers.jvmStacks.programEnded(program);
    }

    @Override
    public void syscallEntered(Syscall syscall) {
        handle(new FileCall(FileSyscall.of(syscall.number()).orElseThrow(), syscall));
        holdIfStopped(syscall);
        if (syscall.isFollowed()) syscall.onReturn(_ -> holdIfStopped(syscall));
    }

    private void holdIfStopped(Syscall syscall) {
        if (isStopped()) syscall.thread().holdUntil(() -> false);
    }

    private void handle(FileCall call) {
        AsyncCalls.denyRing(call);
        Optional<IntSupplier> substitute = Optional.empty();
        try {
            guard.ifPresent(it -> it.check(call));
            border.ifPresent(it -> it.disposable().follow(call));
            substitute = border.flatMap(it -> it.substitute(call));
            substitute.ifPresent(call.syscall()::replaceBy);
        } catch (RecordingFailure e) {
            call.syscall().refuse(EROFS);
            recorder.fail(e);
        }
        recorder.ifRecording(session -> {
            if (!isStopped()) session.record(call);
        });
        if (substitute.isPresent() && !isStopped()) call.syscall().run();
    }

    private boolean isStopped() {
        return recorder.processes.isStopped(tracer);
    }

    @Override
    public void foreignSyscallEntered(Tracee thread) {
        recorder.fail(RecordingFailure.unsupported("it makes 32-bit system calls"));
        if (guard.isPresent()) tracer.killAll();
    }
}
