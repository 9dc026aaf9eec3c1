package common.raft;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * A file to which records are appended. Each record is stored as a header, its bytes and their checksum. The header has
 * its own checksum, the number of the file's bytes that were durable when it was written, and the record's length.
 * Only {@link #sync} may run beside another method.
 */
final class RecordFile implements Closeable {
    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;
    private static final int SECTOR_BYTES = 512;

    private final Disk disk;
    private final Path path;
    private RandomAccessFile file;
    private volatile boolean needsSync;
    private volatile long writtenBytes;
    private volatile long syncedBytes;

    RecordFile(Disk disk, String name) throws IOException {
        this.disk = disk;
        path = disk.folder().resolve(name);
        file = new RandomAccessFile(path.toFile(), "rw");
    }

    /**
     * Reads all records, and makes them durable: a killed process may have left them in the page cache. The file is cut
     * off before an incomplete record, or one with a sector of zeros: a power loss leaves those of unsynced writes.
     *
     * @throws IOException for any other damage, and for zeros where a later record says that the file was durable
     */
    List<byte[]> recover() throws IOException {
        byte[] all = Files.readAllBytes(path);
        var buffer = ByteBuffer.wrap(all);
        List<byte[]> records = new ArrayList<>();
        int start = 0;
        while (all.length - start >= HEADER_BYTES) {
            int data = start + HEADER_BYTES;
            if (!isHeader(all, start)) {
                requireTorn(all, start, data);
                break;
            }
            int length = buffer.getInt(data - Integer.BYTES);
            int end = data + length + Integer.BYTES;
            if (end > all.length) break;
            if (buffer.getInt(data + length) != checksum(all, data, length)) {
                requireTorn(all, start, end);
                break;
            }
            records.add(Arrays.copyOfRange(all, data, data + length));
            start = end;
        }
        if (start < all.length) file.setLength(start);
        file.seek(start);
        file.getFD().sync();
        disk.syncNames();
        writtenBytes = start;
        syncedBytes = start;
        return records;
    }

    private static boolean isHeader(byte[] all, int at) {
        return ByteBuffer.wrap(all).getInt(at) == checksum(all, at + Integer.BYTES, HEADER_BYTES - Integer.BYTES);
    }

    private static boolean wasDurable(byte[] all, int damaged) {
        var buffer = ByteBuffer.wrap(all);
        return IntStream.rangeClosed(damaged + 1, all.length - HEADER_BYTES)
                .anyMatch(at -> buffer.getLong(at + Integer.BYTES) > damaged && isHeader(all, at));
    }

    /** A sector that was never written reads as zeros. */
    private void requireTorn(byte[] all, int start, int end) throws IOException {
        for (int from = start; from < end; from += SECTOR_BYTES - from % SECTOR_BYTES) {
            int to = Math.min(all.length, from + SECTOR_BYTES - from % SECTOR_BYTES);
            boolean isZeros = Arrays.equals(all, from, to, new byte[to - from], 0, to - from);
            if (isZeros && !wasDurable(all, start)) return;
        }
        throw new IOException(path + " is damaged at byte " + start);
    }

    private static int checksum(byte[] bytes, int from, int length) {
        var crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    private static Encodable framed(List<Encodable> records, long durableBytes) {
        return out -> {
            for (Encodable record : records) {
                byte[] bytes = record.encode();
                byte[] header = ByteBuffer.allocate(HEADER_BYTES - Integer.BYTES)
                        .putLong(durableBytes)
                        .putInt(bytes.length)
                        .array();
                out.writeInt(checksum(header, 0, header.length));
                out.writeLong(durableBytes);
                Encodable.writeBytes(out, bytes);
                out.writeInt(checksum(bytes, 0, bytes.length));
            }
        };
    }

    /** Appends records that the next {@link #sync} makes durable. */
    void append(List<Encodable> records) {
        appendHint(records);
        needsSync = true;
    }

    /** Appends records that are not worth an fsync of their own. */
    void appendHint(List<Encodable> records) {
        disk.write(() -> {
            file.write(framed(records, syncedBytes).encode());
            writtenBytes = file.getFilePointer();
        });
    }

    synchronized void sync() {
        if (!needsSync) return;
        needsSync = false;
        long written = writtenBytes;
        disk.write(() -> file.getFD().sync());
        syncedBytes = written;
    }

    /** Replaces all records, atomically and durably. */
    synchronized void replace(List<Encodable> records) {
        disk.write(() -> {
            close();
            disk.replace(path, framed(records, Long.MAX_VALUE), true); // all of it is durable before it is seen
            file = new RandomAccessFile(path.toFile(), "rw");
            writtenBytes = file.length();
            syncedBytes = writtenBytes;
            file.seek(writtenBytes);
        });
    }

    @Override
    public synchronized void close() throws IOException {
        needsSync = false;
        file.close();
    }
}
