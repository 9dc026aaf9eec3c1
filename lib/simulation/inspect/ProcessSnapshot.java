package simulation.inspect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kit.os.OperatingSystem;
import probe.NativeStacks;
import simulation.kernel.Clock;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.ThreadReport;
import simulation.kernel.Wait;

/** The threads of a process at the moment of a stop. */
record ProcessSnapshot(String title, int outerPid, List<ThreadSnapshot> threads) {
    private static final double NANOS_PER_SECOND = 1e9;

    record ThreadSnapshot(int tid, String name, String state, List<String> nativeFrames) {}

    /** The process must still be traced. */
    static ProcessSnapshot of(SimProcess process, NativeStacks stacks, long now) {
        List<ThreadSnapshot> threads = process.threads().stream()
                .map(it -> new ThreadSnapshot(it.tid(), it.readName(), state(it, now), stacks.allCallers(it.tracee())))
                .toList();
        return new ProcessSnapshot(process.toString(), process.outerPid(), threads);
    }

    private static String state(SimThread thread, long now) {
        Wait wait = thread.waiting();
        boolean isTimed = wait != null && wait.isPending() && wait.deadline() != Clock.NEVER;
        boolean showsDeadline = isTimed && !thread.isHeld() && !thread.process().isPaused();
        return ThreadReport.state(thread) + (showsDeadline ? ", with " + seconds(wait.deadline() - now) + " left" : "");
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / NANOS_PER_SECOND);
    }

    /** The process must be detached, so that its Java frames can be read. */
    String describe() {
        JavaStacks java = JavaStacks.of(outerPid);
        var text = new StringBuilder(title).append('\n');
        java.failure().ifPresent(reason -> text.append("  no Java stacks: " + reason + "\n"));
        for (ThreadSnapshot thread : threads) {
            text.append("  thread " + thread.tid() + " \"" + thread.name() + "\" " + thread.state() + "\n");
            List<String> frames = new ArrayList<>(thread.nativeFrames());
            frames.addAll(java.frames().getOrDefault(thread.tid(), List.of()));
            for (String frame : frames) text.append("      at " + frame + "\n");
        }
        return text.toString();
    }

    /** An ordinary user's gdb cannot enter the mount namespace, so it reads the files through procfs. */
    String gdbCommand() {
        Path folder = OperatingSystem.here().folder(outerPid);
        return "gdb -iex 'set sysroot %s/root' %s/exe -p %s  # %s".formatted(folder, folder, outerPid, title);
    }
}
