package common.raft;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The answer to a {@link Request}.
 *
 * @param index for a leader: the last index at which the logs agree, or after a refusal one at which they may
 */
public record Reply(long term, boolean accepted, long index) implements Encodable {
    private static final int TAG = 'R';

    @Override
    public void write(DataOutputStream out) throws IOException {
        out.writeByte(TAG);
        out.writeLong(term);
        out.writeBoolean(accepted);
        out.writeLong(index);
    }

    /** @throws IOException also if another program has answered */
    public static Reply read(DataInputStream in) throws IOException {
        if (in.readByte() != TAG) throw new IOException("the answer is not that of this member");
        return new Reply(in.readLong(), in.readBoolean(), in.readLong());
    }
}
