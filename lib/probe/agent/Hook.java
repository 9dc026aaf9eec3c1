package probe.agent;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Is called at the start of each instrumented method. */
public final class Hook {
    /** Both flags of a function that was seen and is not armed. */
    private static final short QUIET = 0x0100;

    private static ByteBuffer flags;
    private static RandomAccessFile flagBlocks;
    private static ByteBuffer control;
    private static OutputStream events;

    private Hook() {}

    static void open(File folder) throws IOException {
        String name = Long.toString(System.nanoTime());
        control = SharedFiles.map(new File(folder, SharedFiles.CONTROL), SharedFiles.CONTROL_BYTES);
        File flagFile = new File(folder, name + SharedFiles.FLAGS);
        flags = SharedFiles.map(flagFile, 2 * SharedFiles.MAX_FUNCTIONS);
        flagBlocks = new RandomAccessFile(flagFile, "rw");
        events = new FileOutputStream(new File(folder, name + SharedFiles.EVENTS), true);
        control.putInt(SharedFiles.HAS_JVM, 1);
    }

    static boolean isOpen() {
        return events != null;
    }

    /** On a full disk, the first use of a hole in the mapped file would throw an error into the server's thread. */
    static void allocate(int firstFunction, int count) throws IOException {
        flagBlocks.seek(2L * firstFunction);
        flagBlocks.write(new byte[2 * count]);
    }

    public static void enter(int function) {
        if (flags.getShort(2 * function) != QUIET) notice(function);
    }

    private static void notice(int function) {
        flags.put(2 * function + SharedFiles.SEEN, (byte) 1);
        if (isArmed(function, SharedFiles.FOR_SIMULATOR)) EntryReports.entered(function, followedGeneration());
        int generation = control.getInt(SharedFiles.GENERATION);
        if (!isArmed(function, SharedFiles.FOR_BREAKPOINT) || !isLastCall()) return;
        if (report("hit " + function + " " + generation + "\n")) new Hold(control, generation).await();
    }

    static int followedGeneration() {
        return control.getInt(SharedFiles.FOLLOWED_GENERATION);
    }

    private static boolean isArmed(int function, int purpose) {
        return (flags.get(2 * function + SharedFiles.ARMED) & purpose) != 0;
    }

    private static synchronized boolean isLastCall() {
        int left = control.getInt(SharedFiles.CALLS_LEFT);
        if (left > 0) control.putInt(SharedFiles.CALLS_LEFT, left - 1);
        return left == 1;
    }

    static void arm(int function, int purpose) {
        SharedFiles.setArmed(flags, function, purpose, true);
    }

    static boolean report(String lines) {
        return report(lines.getBytes(StandardCharsets.UTF_8));
    }

    static boolean report(byte[] lines) {
        try {
            events.write(lines);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
