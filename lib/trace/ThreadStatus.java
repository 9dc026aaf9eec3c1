package trace;

import java.io.IOException;
import kit.TextFile;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.StringUtils;

/** A thread's status file, which needs no privileges to read. */
public record ThreadStatus(String text) {
    private static final int HEX = 16;

    public static ThreadStatus of(int thread) throws IOException {
        return new ThreadStatus(
                TextFile.of(OperatingSystem.here().folder(thread).resolve("status")));
    }

    int process() {
        return Integer.parseInt(field("Tgid"));
    }

    public int parent() {
        return Integer.parseInt(field("PPid"));
    }

    /** The id of the thread in its own pid namespace. */
    public int innerId() {
        return innermost("NSpid");
    }

    public int innerGroup() {
        return innermost("NSpgid");
    }

    public int innerSession() {
        return innermost("NSsid");
    }

    private int innermost(String name) {
        String ids = field(name);
        return Integer.parseInt(ids.substring(ids.lastIndexOf('\t') + 1));
    }

    boolean isTraced() {
        return !field("TracerPid").equals("0");
    }

    boolean hasHandler(int signal) {
        return isIn("SigCgt", signal);
    }

    public boolean ignores(int signal) {
        return isIn("SigIgn", signal);
    }

    /** A set such as SigBlk, in which bit 0 stands for signal 1. */
    public long signals(String set) {
        return Long.parseUnsignedLong(field(set), HEX);
    }

    private boolean isIn(String set, int signal) {
        return (signals(set) & (1L << (signal - 1))) != 0;
    }

    public String field(String name) {
        return StringUtils.substringBetween(text, "\n" + name + ":\t", "\n");
    }
}
