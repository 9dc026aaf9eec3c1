package probe;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Unchecked;
import kit.os.OperatingSystem;

/** The code in the memory of one traced process. A trap replaces the first byte of a function. */
final class AddressSpace implements AutoCloseable {
    private static final Pattern CODE = Pattern.compile("(\\w+)-(\\w+) r-xp (\\w+) (\\S+ \\d+) +(/.*)");
    private static final int HEX = 16;

    private final Path folder;
    private final Catalog catalog;
    /** Unlike a channel, it survives an interrupt. */
    private final RandomAccessFile memory;

    private List<Mapping> mappings = List.of();

    /** The bias turns an offset in the file into an address. */
    record Mapping(ElfImage image, long start, long end, long bias) {
        boolean contains(long address) {
            return address >= start && address < end;
        }
    }

    AddressSpace(int process, Catalog catalog) throws IOException {
        this.catalog = catalog;
        folder = OperatingSystem.here().folder(process);
        memory = new RandomAccessFile(folder.resolve("mem").toFile(), "rw");
    }

    /** Reads its mappings again, and returns the new ones. */
    List<Mapping> scan() throws IOException {
        List<Mapping> before = mappings;
        mappings = new String(Files.readAllBytes(folder.resolve("maps")), StandardCharsets.UTF_8)
                .lines()
                .map(CODE::matcher)
                .filter(Matcher::matches)
                .flatMap(line -> mapping(line).stream())
                .toList();
        return mappings.stream().filter(it -> !before.contains(it)).toList();
    }

    private Optional<Mapping> mapping(Matcher line) {
        long start = Long.parseLong(line.group(1), HEX);
        long end = Long.parseLong(line.group(2), HEX);
        long offset = Long.parseLong(line.group(3), HEX);
        return catalog.image(line.group(4), Path.of(line.group(5)))
                .map(image -> new Mapping(image, start, end, start - offset));
    }

    Stream<ElfImage> images() {
        return mappings.stream().map(Mapping::image);
    }

    /** Sets many traps with one write, in code that has not run yet. */
    void prepare(Mapping mapping, Predicate<String> wanted) throws IOException {
        ElfImage image = mapping.image();
        image.loaderHook().ifPresent(offset -> write(mapping, offset, ElfImage.TRAP));
        int[] offsets = image.entriesBetween(mapping.start() - mapping.bias(), mapping.end() - mapping.bias()).stream()
                .filter(entry -> wanted.test(entry.function()))
                .mapToInt(ElfImage.Entry::offset)
                .toArray();
        if (offsets.length == 0) return;
        byte[] code = new byte[offsets[offsets.length - 1] - offsets[0] + 1];
        memory.seek(mapping.bias() + offsets[0]);
        memory.readFully(code);
        for (int offset : offsets) code[offset - offsets[0]] = ElfImage.TRAP;
        writeBlock(mapping.bias() + offsets[0], ByteBuffer.wrap(code));
    }

    /**
     * Only for the tracer's thread, which is never interrupted. A process that has ended takes no bytes, and
     * {@link RandomAccessFile#write(byte[])} would retry for ever.
     */
    void writeBlock(long address, ByteBuffer block) throws IOException {
        while (block.hasRemaining())
            if (memory.getChannel().write(block, address + block.position()) == 0)
                throw new IOException("the process has ended");
    }

    void setTrap(String function, boolean set) {
        for (Mapping mapping : mappings)
            for (ElfImage.Entry entry : mapping.image().entriesOf(function))
                write(mapping, entry.offset(), set ? ElfImage.TRAP : entry.original());
    }

    private void write(Mapping mapping, int offset, byte value) {
        if (!mapping.contains(mapping.bias() + offset)) return;
        try {
            memory.seek(mapping.bias() + offset);
            memory.write(value);
        } catch (IOException _) {
            // the process has ended, or runs another program by now
        }
    }

    boolean isLoaderHook(long address) {
        return mappings.stream()
                .anyMatch(it -> it.image().loaderHook().stream().anyMatch(offset -> it.bias() + offset == address));
    }

    Optional<String> functionAt(long address) {
        return mappings.stream()
                .filter(it -> it.contains(address))
                .flatMap(it -> it.image().entriesBetween(address - it.bias(), address - it.bias() + 1).stream())
                .map(ElfImage.Entry::function)
                .findFirst();
    }

    @Override
    public void close() {
        Unchecked.quietly(memory::close);
    }
}
