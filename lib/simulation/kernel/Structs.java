package simulation.kernel;

import java.nio.ByteBuffer;

/** Builds the structures of system calls. */
public final class Structs {
    private Structs() {}

    public static byte[] ofLongs(long... fields) {
        ByteBuffer struct = Memory.struct(fields.length * Long.BYTES);
        for (long field : fields) struct.putLong(field);
        return Memory.bytesOf(struct);
    }
}
