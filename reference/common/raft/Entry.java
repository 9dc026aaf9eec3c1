package common.raft;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** An entry of the log. */
@SuppressWarnings("ArrayRecordComponent") // entries are never compared, and their data is not copied
record Entry(long term, Kind kind, byte[] data) {
    enum Kind {
        /** The first entry of a leader: only with an entry of its own term can it commit earlier ones (§3.6.2). */
        NO_OP,
        MEMBERSHIP,
        COMMAND
    }

    void write(DataOutputStream out) throws IOException {
        out.writeLong(term);
        out.writeUTF(kind.name());
        Encodable.writeBytes(out, data);
    }

    static Entry read(DataInputStream in) throws IOException {
        return new Entry(in.readLong(), Kind.valueOf(in.readUTF()), Encodable.readBytes(in));
    }
}
