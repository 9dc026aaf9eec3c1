package probe;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import net.fornwall.jelf.ElfFile;
import net.fornwall.jelf.ElfSection;
import net.fornwall.jelf.ElfSectionHeader;

/** Reads the function table of Go 1.18 and later, which even a stripped program has. */
final class GoTable {
    /** The magic numbers of Go 1.18 and 1.20, followed by the instruction and pointer sizes of x86-64. */
    private static final Set<Long> HEADERS = Set.of(0x08010000fffffff0L, 0x08010000fffffff1L);

    // the words of the header
    private static final int COUNT = 1;
    private static final int NAMES = 4;
    private static final int UNITS = 5;
    private static final int FILES = 6;
    private static final int VALUES = 7;
    private static final int FUNCTIONS = 8;
    // the offsets in the record of a function
    private static final int NAME = 4;
    private static final int FILE = 20;
    private static final int LINE = 24;
    private static final int UNIT = 32;

    private static final int SAMPLES = 100;
    private static final int ALIGNMENT = 16;

    private final ByteBuffer file;
    private final int start;

    /** The offset and the end are those in the file. The source is empty if it is unknown. */
    record Entry(String name, int offset, int end, String source) {}

    private GoTable(ByteBuffer file, int start) {
        this.file = file;
        this.start = start;
    }

    /** Empty for any other program. An external linker may have merged the table into another section. */
    static Optional<GoTable> find(ElfFile elf, ByteBuffer file) {
        if (elf.firstSectionByName(".go.buildinfo") == null) return Optional.empty();
        for (String name : List.of(".gopclntab", ".data.rel.ro.gopclntab", ".data.rel.ro")) {
            ElfSection section = elf.firstSectionByName(name);
            if (section == null) continue;
            long end = section.header.sh_offset + section.header.sh_size;
            for (int at = (int) section.header.sh_offset; at + Long.BYTES <= end; at += Long.BYTES)
                if (HEADERS.contains(file.getLong(at))) return Optional.of(new GoTable(file, at));
        }
        return Optional.empty();
    }

    List<Entry> entries(ElfSectionHeader text) {
        OptionalInt base = findBase(text);
        if (base.isEmpty()) return List.of();
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < word(COUNT); i++) {
            int function = recordOf(i);
            String name = string(table(NAMES) + file.getInt(function + NAME));
            entries.add(new Entry(
                    name, base.getAsInt() + entryOffset(i), base.getAsInt() + entryOffset(i + 1), source(function, 0)));
        }
        return entries;
    }

    /** C code may precede Go's, whose start the table need not tell. Go's linker pads each function with traps. */
    private OptionalInt findBase(ElfSectionHeader text) {
        long last = text.sh_offset + text.sh_size - entryOffset(word(COUNT));
        return IntStream.iterate((int) text.sh_offset, base -> base <= last, base -> base + ALIGNMENT)
                .filter(base -> paddedSamples(base) > SAMPLES * 3 / 4)
                .findFirst();
    }

    private long paddedSamples(int base) {
        return IntStream.range(0, SAMPLES)
                .map(i -> base + entryOffset(i * word(COUNT) / SAMPLES))
                .filter(entry -> file.get(entry - 1) == ElfImage.TRAP && file.get(entry) != ElfImage.TRAP)
                .count();
    }

    /** The line of the instruction at this offset in the file. */
    Optional<String> sourceAt(ElfSectionHeader text, int offset) {
        int inText = offset - findBase(text).orElseThrow();
        int index = 0;
        while (index + 1 < word(COUNT) && entryOffset(index + 1) <= inText) index++;
        return Optional.of(source(recordOf(index), inText - entryOffset(index))).filter(line -> !line.isEmpty());
    }

    /** Code that was inlined from another file counts as the last line of the function's own file before it. */
    private String source(int function, int inFunction) {
        int fileValues = file.getInt(function + FILE);
        int lineValues = file.getInt(function + LINE);
        if (fileValues == 0 || lineValues == 0) return "";
        int ownFile = valueAt(fileValues, 0);
        int at = inFunction;
        while (valueAt(fileValues, at) != ownFile) at--;
        int name = file.getInt(table(UNITS) + Integer.BYTES * (file.getInt(function + UNIT) + ownFile));
        return name < 0 ? "" : string(table(FILES) + name) + ":" + valueAt(lineValues, at);
    }

    /** A table has pairs of varints: the zigzag difference to the previous value or to -1, and a length of code. */
    private int valueAt(int offset, int inFunction) {
        ByteBuffer pairs = file.duplicate().position(table(VALUES) + offset);
        int value = -1;
        for (long end = 0; end <= inFunction; end += FrameProgram.number(pairs)) {
            int encoded = (int) FrameProgram.number(pairs);
            if (encoded == 0 && end > 0) break;
            value += (encoded >>> 1) ^ -(encoded & 1);
        }
        return value;
    }

    private int recordOf(int index) {
        return table(FUNCTIONS) + file.getInt(table(FUNCTIONS) + index * Long.BYTES + Integer.BYTES);
    }

    private int entryOffset(int index) {
        return file.getInt(table(FUNCTIONS) + index * Long.BYTES);
    }

    private int word(int index) {
        return Math.toIntExact(file.getLong(start + index * Long.BYTES));
    }

    private int table(int index) {
        return start + word(index);
    }

    private String string(int offset) {
        int length = 0;
        while (file.get(offset + length) != 0) length++;
        return StandardCharsets.UTF_8.decode(file.slice(offset, length)).toString();
    }
}
