package cluster;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import kit.Skipped;
import kit.TextFile;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import trace.clock.ClockCode;
import trace.clock.ClockSetting;
import trace.clock.Vdso;

/**
 * The clock that one running process reads. Only the process itself is told another time: the clock of the machine
 * stays as it is.
 */
record ProcessClock(ProcessHandle process, ClockCode code, Vdso library) {
    private static final int SET_BYTES = 3 * Long.BYTES;
    private static final int LOOK_MS = 1;
    private static final int MOST_LOOKS = 2000;

    ProcessClock(ProcessHandle process, ClockCode code) throws IOException {
        this(process, code, new Vdso(process.pid()));
    }

    /** Whether it is told the time by our code. */
    boolean isOurs() throws IOException {
        return begins(1);
    }

    private boolean begins(int how) throws IOException {
        for (var entry : code.entries.entrySet()) {
            byte[] wanted = entry.getValue()[how];
            if (!Arrays.equals(library.read(entry.getKey(), wanted.length), wanted)) return false;
        }
        return true;
    }

    /** From now on it reads this one. */
    void set(ClockSetting setting) throws IOException {
        if (!isOurs()) {
            if (!begins(0)) throw new IOException("its vDSO is not that of this machine");
            library.write(code.place, code.bytes);
        }
        byte next = (byte) (library.read(code.at("chosen"), 1)[0] == 0 ? SET_BYTES : 0);
        byte[] set = new byte[SET_BYTES];
        Vdso.little(set).putLong(setting.since()).putLong(setting.ahead()).putLong(setting.gain());
        library.write(code.at("settings") + next, set);
        library.write(code.at("chosen"), next);
        if (!isOurs()) enter(1);
    }

    /** From now on it reads that of the machine, as if nothing had been. */
    void restore() throws IOException {
        if (isOurs()) enter(0);
    }

    /** Exchanges how the functions begin, while the process stands still and no thread of it is within these bytes. */
    private void enter(int how) throws IOException {
        boolean stoodStill = ProcessTable.state(process.pid()).equals("T");
        for (int look = 0; look < MOST_LOOKS; look++) {
            if (!stoodStill) ServerProcess.send("STOP", List.of(process));
            try {
                awaitStop();
                if (allStandOutside(tasks(), this::isWithinEntry)) {
                    for (var entry : code.entries.entrySet()) library.write(entry.getKey(), entry.getValue()[how]);
                    return;
                }
            } finally {
                if (!stoodStill) ServerProcess.send("CONT", List.of(process));
            }
        }
        throw new IOException("it never stands still outside of its clock");
    }

    private void awaitStop() {
        for (int look = 0;
                look < MOST_LOOKS && !ProcessTable.state(process.pid()).equals("T");
                look++) Unchecked.run(() -> Thread.sleep(LOOK_MS));
    }

    /**
     * Whether no thread runs or has its program counter in some code. Both must come from one reading of the threads,
     * since the stop signal may wake a sleeping one between two.
     */
    static boolean allStandOutside(List<String[]> tasks, LongPredicate isInCode) {
        return tasks.stream().allMatch(task -> task.length > 1 && !isInCode.test(Long.decode(task[task.length - 1])));
    }

    private boolean isWithinEntry(long address) {
        long at = address - library.start;
        return code.entries.entrySet().stream()
                .anyMatch(e -> at > e.getKey() && at < e.getKey() + e.getValue()[0].length);
    }

    /**
     * Of each thread the system call in which it is, its arguments, and where it stands; the one word "running" of one
     * that runs.
     */
    private List<String[]> tasks() {
        List<String[]> all = new ArrayList<>();
        Path folder = OperatingSystem.here().folder(process.pid()).resolve("task");
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(folder)) {
            for (Path task : tasks)
                all.add(TextFile.of(task.resolve("syscall")).strip().split(" "));
        } catch (IOException e) {
            if (process.isAlive() && all.isEmpty())
                throw new Skipped("the kernel does not report the program counter of the process: " + e.getMessage());
        }
        return all;
    }

    /** Whether each thread that reads the time naps then, so that {@link #reading} sees it. */
    void ask(boolean asked) throws IOException {
        if (isOurs()) library.write(code.at("asked"), (byte) (asked ? 1 : 0));
    }

    /**
     * The time that a thread of it is being told, and that of the machine then, in nanoseconds; nothing while none
     * asks.
     */
    Optional<long[]> reading() {
        String nap = "0x" + Long.toHexString(library.start + code.at("nap"));
        return tasks().stream()
                .filter(t -> t.length > 4 && t[1].equals(nap))
                .findFirst()
                .map(t -> new long[] {Long.decode(t[3]), Long.decode(t[4])});
    }
}
