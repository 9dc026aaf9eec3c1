package trace.clock;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.os.OperatingSystem;
import net.fornwall.jelf.ElfFile;
import net.fornwall.jelf.ElfSegment;

/**
 * The small library that Linux maps into each process, by which programs read the time without a system call. Each
 * process has the same one, and changes to it are its own. Files that tell of the process do all that is needed here:
 * neither java.lang.foreign nor a helper program is.
 */
public final class Vdso {
    private static final int PLACE_OF_LIBRARY = 33;
    private static final int PAGE = 4096;
    private static final int SECTION_TABLE = 40;
    private static final int SECTION_COUNT = 60;
    private static final int SECTION_BYTES = 64;
    private final Path memory;
    public final long start;

    public Vdso(long pid) throws IOException {
        memory = OperatingSystem.here().folder(pid).resolve("mem");
        ByteBuffer words = little(Files.readAllBytes(memory.resolveSibling("auxv")));
        while (words.hasRemaining() && words.getLong() != PLACE_OF_LIBRARY) words.getLong();
        if (!words.hasRemaining()) throw new IOException("process " + pid + " has no vDSO");
        start = words.getLong();
    }

    public static ByteBuffer little(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    public byte[] read(int at, int length) throws IOException {
        try (var file = new RandomAccessFile(memory.toFile(), "r")) {
            file.seek(start + at);
            byte[] bytes = new byte[length];
            file.readFully(bytes);
            return bytes;
        }
    }

    public void write(int at, byte... bytes) throws IOException {
        try (var file = new RandomAccessFile(memory.toFile(), "rw")) {
            write(file, start + at, bytes);
        }
    }

    /** Once the process has lost its memory, a write returns 0, which {@link RandomAccessFile} would retry forever. */
    static void write(RandomAccessFile memory, long address, byte[] bytes) throws IOException {
        boolean interrupted = Thread.interrupted(); // it would close the channel
        try {
            if (memory.getChannel().write(ByteBuffer.wrap(bytes), address) < bytes.length)
                throw new IOException("its memory is gone");
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    /** All of it, up to the end of its last page. */
    ByteBuffer image() throws IOException {
        ByteBuffer head = little(read(0, PAGE));
        int endOfSections = (int) head.getLong(SECTION_TABLE) + head.getShort(SECTION_COUNT) * SECTION_BYTES;
        return little(read(0, Math.ceilDiv(Math.max(used(head), endOfSections), PAGE) * PAGE));
    }

    /** How many bytes a program uses. Behind them stand zeros, or tables that only a debugger reads. */
    static int used(ByteBuffer image) {
        return (int) loaded(elfOf(image)).p_memsz;
    }

    /** Where a function begins in an {@link #image}. */
    static OptionalInt function(ByteBuffer image, String name) {
        ElfFile elf = elfOf(image);
        ElfSegment code = loaded(elf);
        return Stream.of(elf.getDynamicSymbolTableSection().symbols)
                .filter(symbol -> name.equals(symbol.getName()))
                .mapToInt(symbol -> (int) (symbol.st_value - code.p_vaddr + code.p_offset))
                .findFirst();
    }

    private static ElfFile elfOf(ByteBuffer image) {
        byte[] bytes = new byte[image.capacity()];
        image.get(0, bytes);
        return ElfFile.from(bytes);
    }

    private static ElfSegment loaded(ElfFile elf) {
        return IntStream.range(0, elf.e_phnum)
                .mapToObj(elf::getProgramHeader)
                .filter(it -> it.p_type == ElfSegment.PT_LOAD)
                .findFirst()
                .orElseThrow();
    }
}
