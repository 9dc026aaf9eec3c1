package trace;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import kit.Unchecked;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.StringUtils;

/**
 * The memory of a traced process. Its files stay open, because they cannot be opened again once the process has changed
 * its user, forbidden tracing or ended its first thread.
 */
public final class ProcessMemory implements AutoCloseable {
    /** Divides the page size, so that no read passes the end of a string's last page. */
    private static final int STRING_BLOCK_BYTES = 256;

    private final Thread tracer = Thread.currentThread();
    private final FileChannel bytes;
    private final FileChannel maps;

    ProcessMemory(int process) throws IOException {
        Path folder = OperatingSystem.here().folder(process);
        bytes = FileChannel.open(folder.resolve("mem"), StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            maps = FileChannel.open(folder.resolve("maps"));
        } catch (IOException e) {
            bytes.close();
            throw e;
        }
    }

    /** Leaves out shared regions, where a write would change the file. */
    public List<MemoryMapping> regions() throws IOException {
        String text = new String(Channels.newInputStream(maps.position(0)).readAllBytes(), StandardCharsets.UTF_8);
        return Stream.of(StringUtils.split(text, '\n'))
                .map(MemoryMapping::parse)
                .filter(region -> !region.isShared())
                .toList();
    }

    public ByteBuffer read(long address, int length) throws IOException {
        if (address < 0) throw new IOException("no memory at " + Long.toHexString(address));
        ByteBuffer block = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (block.hasRemaining()) requireProgress(bytes.read(block, address + block.position()));
        return block.flip();
    }

    public long readLong(long address) throws IOException {
        return read(address, Long.BYTES).getLong();
    }

    /** Reads a C string as UTF-8. */
    public String readPath(long address) throws IOException {
        var path = new ByteArrayOutputStream();
        while (path.size() < NativeFiles.MAX_PATH_BYTES) {
            long next = address + path.size();
            ByteBuffer block = read(next, STRING_BLOCK_BYTES - Math.floorMod(next, STRING_BLOCK_BYTES));
            while (block.hasRemaining()) {
                byte value = block.get();
                if (value == 0) return path.toString(StandardCharsets.UTF_8);
                path.write(value);
            }
        }
        throw new IOException("the path is too long");
    }

    /** A kernel with PROC_MEM_FORCE_PTRACE lets only the tracing thread write to code. This enforces it anywhere. */
    public void write(long address, byte... values) throws IOException {
        if (!Thread.currentThread().equals(tracer)) throw new WrongThreadException("only the tracer may write");
        ByteBuffer block = ByteBuffer.wrap(values);
        while (block.hasRemaining()) requireProgress(bytes.write(block, address + block.position()));
    }

    private static void requireProgress(int count) throws IOException {
        if (count <= 0) throw new IOException("the process has ended");
    }

    @Override
    public void close() {
        Unchecked.quietly(bytes::close);
        Unchecked.quietly(maps::close);
    }
}
