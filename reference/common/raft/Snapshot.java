package common.raft;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * The state of the cluster at a position of the log (§5).
 *
 * @param bytes as stored and sent: the position, the membership, the state machine's data, and a checksum
 */
@SuppressWarnings("ArrayRecordComponent") // snapshots are never compared, and their bytes are not copied
record Snapshot(Position position, Membership membership, byte[] bytes) {
    /** @throws IOException if the checksum is wrong */
    static Snapshot of(byte[] bytes) throws IOException {
        int length = bytes.length - Integer.BYTES;
        var crc = new CRC32C();
        crc.update(bytes, 0, Math.max(0, length));
        if (length <= 0 || ByteBuffer.wrap(bytes).getInt(length) != (int) crc.getValue())
            throw new IOException("the snapshot is damaged");
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        return new Snapshot(Position.read(in), Membership.read(in), bytes);
    }

    /** The bytes of a new snapshot, as a stream. */
    static Encodable content(Position position, Membership membership, Encodable state) {
        return target -> {
            var checked = new CheckedOutputStream(target, new CRC32C());
            var out = new DataOutputStream(checked);
            position.write(out);
            membership.write(out);
            state.write(out);
            target.writeInt((int) checked.getChecksum().getValue());
        };
    }

    void restore(StateMachine<?> machine) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        Position.read(in);
        Membership.read(in);
        machine.restore(in);
    }
}
