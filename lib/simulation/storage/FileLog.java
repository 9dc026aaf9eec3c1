package simulation.storage;

import crash.record.CallText;
import crash.record.FollowedFolders;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kit.Unchecked;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Key;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;

/**
 * Lists the calls by which nodes change or sync files, and the events of the lossy disks. A line has the virtual
 * seconds, the node, the thread, the call and its result. Listing does not change the run.
 */
public final class FileLog {
    /** The text of the thread's current call, if that is listed. */
    private static final Key<String> TEXT = new Key<>();

    private final Kernel kernel;
    private Optional<Writer> out = Optional.empty();
    private Optional<Call> passing = Optional.empty();

    /** Sees the result of a call that is passed on. A handler could not, without adding it to the trace. */
    private final class Results implements TraceListener {
        @Override
        public List<SyscallRule> syscalls() {
            return FollowedFolders.rules();
        }

        @Override
        public void syscallEntered(Syscall syscall) {
            passing.filter(call -> call.thread().tracee().equals(syscall.thread()))
                    .ifPresent(call -> syscall.run().ifPresent(result -> returned(call, result)));
            passing = Optional.empty();
        }
    }

    FileLog(Kernel kernel) {
        this.kernel = kernel;
    }

    /** Writes the list to a file outside the simulation. It follows {@link StorageCalls#install}. */
    public static void install(Kernel kernel, Path file) {
        kernel.get(FileLog.class).open(file);
    }

    private void open(Path file) {
        Writer writer = Unchecked.get("cannot write " + file, () -> Files.newBufferedWriter(file));
        out = Optional.of(writer);
        kernel.onClose(writer);
        kernel.listen(new Results());
    }

    void entered(Call call) {
        if (out.isEmpty()) return;
        passing = Optional.empty();
        boolean isNode = !call.node().equals(kernel.defaultNode());
        call.thread().set(TEXT, isNode ? CallText.of(call.syscall()).orElse(null) : null);
    }

    void declined(Call call) {
        if (call.thread().get(TEXT) == null) return;
        if (call.syscall().hasRun()) call.syscall().run().ifPresent(result -> returned(call, result));
        else passing = Optional.of(call);
    }

    void waits(Call call) {
        write(call, " ...");
    }

    void returned(Call call) {
        if (out.isPresent()) returned(call, call.result());
    }

    private void returned(Call call, long result) {
        write(call, " = " + (result < 0 ? Errno.name((int) -result) : String.valueOf(result)));
    }

    /** Lists an event that belongs to no thread. */
    void note(String text) {
        write("(disk) - " + text);
    }

    private void write(Call call, String ending) {
        String text = call.thread().get(TEXT);
        if (text != null) write(call.node().name() + " " + call.thread().tid() + " " + text + ending);
    }

    /** The list is also read while a run is stopped. */
    private void write(String text) {
        if (out.isEmpty()) return;
        Duration time = Duration.ofNanos(kernel.now());
        String seconds = String.format(Locale.ROOT, "%d.%09d ", time.toSeconds(), time.toNanosPart());
        Unchecked.run(() -> out.orElseThrow()
                .append(seconds + text.replace('\n', '?') + "\n")
                .flush());
    }
}
