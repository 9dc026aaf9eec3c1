package common.raft;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What a member must not forget: its term, its vote and the entries after its snapshot. They are held in memory, and
 * each change is a record of one file. The commit index is stored too, so that a member can restart without a quorum.
 */
final class RaftLog implements Closeable {
    static final String NOBODY = "";

    private static final int BASE = 'B';
    private static final int VOTE = 'V';
    private static final int ENTRY = 'E';
    private static final int COMMIT = 'C';

    private final RecordFile file;
    private final List<Entry> entries = new ArrayList<>();
    private final NavigableMap<Long, Membership> memberships = new TreeMap<>();
    private Position base = Position.START;
    private long term;
    private String vote = NOBODY;
    private long commit;
    private long addedBytes;

    RaftLog(Disk disk) throws IOException {
        memberships.put(0L, Membership.NONE);
        file = new RecordFile(disk, "log");
        for (byte[] record : file.recover()) Encodable.decode(record, this::replay);
    }

    private Void replay(DataInputStream in) throws IOException {
        int tag = in.readByte();
        switch (tag) {
            case BASE -> base = Position.read(in);
            case VOTE -> {
                term = in.readLong();
                vote = in.readUTF();
            }
            case ENTRY -> put(in.readLong(), Entry.read(in));
            case COMMIT -> commit = in.readLong();
            default -> throw new IOException("unknown record " + tag);
        }
        return null;
    }

    long term() {
        return term;
    }

    /** The candidate for which this member has voted in its term. */
    String vote() {
        return vote;
    }

    long commit() {
        return commit;
    }

    /** The last entry that the snapshot replaces. */
    Position base() {
        return base;
    }

    long lastIndex() {
        return base.index() + entries.size();
    }

    /** The size of the entries that were added since the last snapshot. */
    long addedBytes() {
        return addedBytes;
    }

    /** @param index from the base to the last index */
    Position position(long index) {
        return index == base.index() ? base : new Position(index, entry(index).term());
    }

    boolean contains(Position position) {
        return position.index() >= base.index()
                && position.index() <= lastIndex()
                && position(position.index()).term() == position.term();
    }

    Entry entry(long index) {
        return entries.get(offset(index));
    }

    private int offset(long index) {
        return (int) (index - base.index() - 1);
    }

    /** The entries after this index, up to the first with which their data reaches the given size. */
    List<Entry> batchAfter(long index, int enoughBytes) {
        List<Entry> batch = new ArrayList<>();
        for (long next = index + 1, bytes = 0; next <= lastIndex() && bytes < enoughBytes; next++) {
            batch.add(entry(next));
            bytes += entry(next).data().length;
        }
        return batch;
    }

    Membership membership() {
        return memberships.lastEntry().getValue();
    }

    Membership membershipAt(long index) {
        return memberships.floorEntry(index).getValue();
    }

    /** Durable when it returns. */
    void vote(long newTerm, String candidate) {
        file.append(List.of(voteRecord(newTerm, candidate)));
        file.sync();
        term = newTerm;
        vote = candidate;
    }

    void commit(long index) {
        commit = index;
        file.appendHint(List.of(commitRecord(index)));
    }

    /** Replaces everything from this index on. Durable after the next {@link #sync}. */
    void write(long firstIndex, List<Entry> added) {
        file.append(entryRecords(firstIndex, added));
        for (int i = 0; i < added.size(); i++) put(firstIndex + i, added.get(i));
    }

    private void put(long index, Entry entry) {
        truncateFrom(index);
        entries.add(entry);
        addedBytes += entry.data().length;
        if (entry.kind() == Entry.Kind.MEMBERSHIP)
            memberships.put(index, Encodable.decode(entry.data(), Membership::read));
    }

    private void truncateFrom(long index) {
        if (index > lastIndex()) return;
        entries.subList(offset(index), entries.size()).clear();
        memberships.tailMap(index).clear();
    }

    /** May run beside the other methods. */
    void sync() {
        file.sync();
    }

    /** Drops what a durable snapshot replaces. Later entries stay only if they continue it. */
    void startAfter(Position snapshot, Membership membership) {
        if (snapshot.index() < base.index()) return;
        if (!contains(snapshot)) truncateFrom(base.index() + 1);
        memberships.headMap(snapshot.index(), true).clear();
        memberships.put(membership.index(), membership);
        commit = Math.max(commit, snapshot.index());
        if (snapshot.equals(base)) return;
        entries.subList(0, Math.min(entries.size(), offset(snapshot.index() + 1)))
                .clear();
        base = snapshot;
        addedBytes = 0;
        List<Encodable> records = new ArrayList<>(List.of(baseRecord(base), voteRecord(term, vote)));
        records.addAll(entryRecords(base.index() + 1, entries));
        records.add(commitRecord(commit));
        file.replace(records);
    }

    private static Encodable baseRecord(Position base) {
        return out -> {
            out.writeByte(BASE);
            base.write(out);
        };
    }

    private static Encodable voteRecord(long term, String candidate) {
        return out -> {
            out.writeByte(VOTE);
            out.writeLong(term);
            out.writeUTF(candidate);
        };
    }

    private static Encodable commitRecord(long index) {
        return out -> {
            out.writeByte(COMMIT);
            out.writeLong(index);
        };
    }

    private static List<Encodable> entryRecords(long firstIndex, List<Entry> entries) {
        List<Encodable> records = new ArrayList<>();
        for (Entry entry : entries) {
            long index = firstIndex + records.size();
            records.add(out -> {
                out.writeByte(ENTRY);
                out.writeLong(index);
                entry.write(out);
            });
        }
        return records;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
