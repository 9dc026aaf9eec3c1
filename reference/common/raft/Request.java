package common.raft;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A message from one member to another. Each may be sent twice. */
public sealed interface Request extends Encodable {
    long term();

    /** The bytes of user data that it carries. */
    default long payloadBytes() {
        return 0;
    }

    /** @param isPreVote asks whether the vote would be granted, and changes nothing (§9.6) */
    record Vote(long term, String candidate, Position last, boolean isPreVote) implements Request {
        private static final int TAG = 'V';

        @Override
        public void write(DataOutputStream out) throws IOException {
            writeHeader(out, TAG, term, candidate);
            last.write(out);
            out.writeBoolean(isPreVote);
        }
    }

    /** The entries that follow a position; none in a heartbeat. */
    record Append(long term, String leader, Position previous, long commit, List<Entry> entries) implements Request {
        private static final int TAG = 'A';

        @Override
        public long payloadBytes() {
            long bytes = 0;
            for (Entry entry : entries) bytes += entry.data().length;
            return bytes;
        }

        @Override
        public void write(DataOutputStream out) throws IOException {
            writeHeader(out, TAG, term, leader);
            previous.write(out);
            out.writeLong(commit);
            out.writeInt(entries.size());
            for (Entry entry : entries) entry.write(out);
        }
    }

    /** For a follower that needs entries which the leader has discarded. */
    record Install(long term, String leader, Snapshot snapshot) implements Request {
        private static final int TAG = 'I';

        @Override
        public long payloadBytes() {
            return snapshot.bytes().length;
        }

        @Override
        public void write(DataOutputStream out) throws IOException {
            writeHeader(out, TAG, term, leader);
            Encodable.writeBytes(out, snapshot.bytes());
        }
    }

    static Request read(DataInputStream in) throws IOException {
        int tag = in.readByte();
        long term = in.readLong();
        String sender = in.readUTF();
        return switch (tag) {
            case Vote.TAG -> new Vote(term, sender, Position.read(in), in.readBoolean());
            case Append.TAG -> new Append(term, sender, Position.read(in), in.readLong(), readEntries(in));
            case Install.TAG -> new Install(term, sender, Snapshot.of(Encodable.readBytes(in)));
            default -> throw new IOException("unknown request " + tag);
        };
    }

    private static void writeHeader(DataOutputStream out, int tag, long term, String sender) throws IOException {
        out.writeByte(tag);
        out.writeLong(term);
        out.writeUTF(sender);
    }

    private static List<Entry> readEntries(DataInputStream in) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) entries.add(Entry.read(in));
        return entries;
    }
}
