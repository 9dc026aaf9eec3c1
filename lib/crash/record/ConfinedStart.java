package crash.record;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;
import trace.Tracee;
import trace.Tracer;

/** Enforces a {@link Confinement} on one start. It must precede the recorder's listener. */
public final class ConfinedStart implements TraceListener {
    private static final int EPERM = 1;

    private final Confinement confinement;
    private final boolean guardsReads;
    private final List<FolderGuard> targets;
    private final OutsideGuard files;
    private final DaemonGuard daemons;
    private volatile Optional<RuntimeException> failure = Optional.empty();
    private Tracer tracer;

    /** With {@code guardsReads}, a copied target may be read only where it equals its copy. */
    public ConfinedStart(Path original, Path copy, Confinement confinement, boolean guardsReads) {
        var folder = new FolderCopy(original, copy, false);
        this.confinement = confinement;
        targets = confinement.copiedTargets().entrySet().stream()
                .map(target ->
                        new FolderCopy(target.getKey().toString(), folder.copy() + "/" + target.getValue(), false))
                .map(FolderGuard::new)
                .toList();
        this.guardsReads = guardsReads && !targets.isEmpty();
        files = new OutsideGuard(folder, confinement);
        daemons = new DaemonGuard(folder, confinement);
    }

    /** Throws the {@link Trespass} or {@link RecordingFailure} for which the processes were killed. */
    public void requireObeyed() {
        if (failure.isPresent()) throw failure.get();
    }

    @Override
    public List<SyscallRule> syscalls() {
        return Stream.concat(FileSyscall.rules(guardsReads).stream(), DaemonGuard.RULES.stream())
                .toList();
    }

    @Override
    public void attached(Tracer given) {
        tracer = given;
    }

    @Override
    public void syscallEntered(Syscall syscall) {
        try {
            daemons.check(syscall, tracer);
            FileSyscall.of(syscall.number()).ifPresent(type -> check(new FileCall(type, syscall)));
        } catch (Trespass | RecordingFailure e) {
            refuse(syscall, EPERM);
            stop(e);
        }
    }

    private void check(FileCall call) {
        files.check(call).ifPresentOrElse(errno -> refuse(call.syscall(), errno), () -> {
            targets.forEach(target -> target.check(call));
            confinement.disposable().follow(call);
        });
    }

    /** It ends the call, so that no later listener can carry it out. */
    private static void refuse(Syscall syscall, int errno) {
        syscall.refuse(errno);
        syscall.run();
    }

    private void stop(RuntimeException reason) {
        if (failure.isEmpty()) failure = Optional.of(reason);
        tracer.killAll();
    }

    @Override
    public void foreignSyscallEntered(Tracee thread) {
        stop(RecordingFailure.unsupported("it makes 32-bit system calls"));
    }
}
