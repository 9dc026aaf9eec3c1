package probe.agent;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** The files through which agents and Casebook talk. Unlike a socket, they are not cut off by a partition. */
public final class SharedFiles {
    /** Three lines: a regular expression for the classes to skip, the URL of the kit, and the class store. */
    public static final String SETTINGS = "settings";
    /** The functions of the breakpoint, one on each line, for classes that are loaded later. */
    public static final String WANTED = "wanted";
    /** As {@link #WANTED}, for the functions whose entries the simulator follows. It exists only in a simulation. */
    public static final String FOLLOWED = "followed";
    /** A thread reports such an entry by a mkdir of the function's name here, since Java 8 has no raw system calls. */
    public static final String ENTRY_FOLDER = "/dev/null/casebook-entry/";
    /** Four numbers, for all JVMs of the node. */
    public static final String CONTROL = "control";

    public static final int CALLS_LEFT = 0;
    /** Changes when the breakpoint is released. */
    public static final int GENERATION = 4;
    /** Changes with the followed functions. */
    public static final int FOLLOWED_GENERATION = 8;
    /** Is 1 once a JVM has created its files. */
    public static final int HAS_JVM = 12;

    public static final int CONTROL_BYTES = 16;
    /** The suffix of one JVM's flags: two bytes for each function, by its id. */
    public static final String FLAGS = ".flags";

    public static final int SEEN = 0;
    public static final int ARMED = 1;
    // the bits of the second flag
    public static final int FOR_BREAKPOINT = 1;
    public static final int FOR_SIMULATOR = 2;

    public static final int MAX_FUNCTIONS = 1 << 20;
    /** The suffix of one JVM's events. Each line is "code URL", "function NAME SOURCE" or "hit ID GENERATION". */
    public static final String EVENTS = ".events";

    private SharedFiles() {}

    public static void setArmed(ByteBuffer flags, int function, int purpose, boolean armed) {
        int index = 2 * function + ARMED;
        flags.put(index, (byte) (armed ? flags.get(index) | purpose : flags.get(index) & ~purpose));
    }

    static byte[] read(File file) throws IOException {
        try (RandomAccessFile opened = new RandomAccessFile(file, "r")) {
            byte[] bytes = new byte[(int) opened.length()];
            opened.readFully(bytes);
            return bytes;
        }
    }

    public static ByteBuffer map(File file, int bytes) throws IOException {
        try (RandomAccessFile opened = new RandomAccessFile(file, "rw")) {
            return opened.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, bytes);
        }
    }
}
