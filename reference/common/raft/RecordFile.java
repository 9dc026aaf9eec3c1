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
import java.util.zip.CRC32C;

/**
 * A file to which records are appended. Each record is stored as the checksum of its length, its length, its bytes and
 * their checksum. Only {@link #sync} may run beside another method.
 */
final class RecordFile implements Closeable {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final int SECTOR_BYTES = 512;

    private final Disk disk;
    private final Path path;
    private RandomAccessFile file;
    private volatile boolean needsSync;

    RecordFile(Disk disk, String name) throws IOException {
        this.disk = disk;
        path = disk.folder().resolve(name);
        file = new RandomAccessFile(path.toFile(), "rw");
    }

    /**
     * Reads all records, and makes them durable: a killed process may have left them in the page cache. The file is cut
     * off before an incomplete record, or one with a sector of zeros: a power loss leaves those of unsynced writes.
     *
     * @throws IOException for any other damage
     */
    List<byte[]> recover() throws IOException {
        byte[] all = Files.readAllBytes(path);
        var buffer = ByteBuffer.wrap(all);
        List<byte[]> records = new ArrayList<>();
        int start = 0;
        while (all.length - start >= HEADER_BYTES) {
            int data = start + HEADER_BYTES;
            if (buffer.getInt(start) != checksum(all, start + Integer.BYTES, Integer.BYTES)) {
                requireTorn(all, start, data);
                break;
            }
            int length = buffer.getInt(start + Integer.BYTES);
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
        return records;
    }

    /** A sector that was never written reads as zeros. */
    private void requireTorn(byte[] all, int start, int end) throws IOException {
        for (int from = start; from < end; from += SECTOR_BYTES - from % SECTOR_BYTES) {
            int to = Math.min(all.length, from + SECTOR_BYTES - from % SECTOR_BYTES);
            if (Arrays.equals(all, from, to, new byte[to - from], 0, to - from)) return;
        }
        throw new IOException(path + " is damaged at byte " + start);
    }

    private static int checksum(byte[] bytes, int from, int length) {
        var crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    private static Encodable framed(List<Encodable> records) {
        return out -> {
            for (Encodable record : records) {
                byte[] bytes = record.encode();
                byte[] length =
                        ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array();
                out.writeInt(checksum(length, 0, length.length));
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
        disk.write(() -> file.write(framed(records).encode()));
    }

    synchronized void sync() {
        if (!needsSync) return;
        needsSync = false;
        disk.write(() -> file.getFD().sync());
    }

    /** Replaces all records, atomically and durably. */
    synchronized void replace(List<Encodable> records) {
        disk.write(() -> {
            close();
            disk.replace(path, framed(records), true);
            file = new RandomAccessFile(path.toFile(), "rw");
            file.seek(file.length());
        });
    }

    @Override
    public synchronized void close() throws IOException {
        needsSync = false;
        file.close();
    }
}
