package common.raft;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** The place of an entry in the log. The first entry has index 1. */
public record Position(long index, long term) {
    static final Position START = new Position(0, 0);

    /** Whether a log that ends here is less up to date than one that ends there (§3.6.1). */
    boolean isBehind(Position other) {
        return term != other.term ? term < other.term : index < other.index;
    }

    void write(DataOutputStream out) throws IOException {
        out.writeLong(index);
        out.writeLong(term);
    }

    static Position read(DataInputStream in) throws IOException {
        return new Position(in.readLong(), in.readLong());
    }
}
