package probe;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kit.Unchecked;
import probe.ElfImage.Entry;
import trace.MemoryMapping;
import trace.ProcessMemory;
import trace.Program;

/**
 * The code in the memory of one traced process. A trap replaces the first byte of a function. It is set only where the
 * memory has that function's code, since a file may have been replaced, or a library unloaded a moment ago.
 */
final class AddressSpace {
    private final Catalog catalog;
    private final Program program;
    private List<Mapping> mappings = List.of();

    record Mapping(ElfImage image, MemoryMapping region) {
        long addressOf(Entry entry) {
            return region.bias() + entry.offset();
        }

        /** Traps survive the deletion of the file, a change of protection, and a copy of the code to huge pages. */
        boolean survivesIn(MemoryMapping now) {
            if (!now.contains(region.start())) return false;
            return now.hasFile()
                    ? now.fileKey().equals(region.fileKey()) && now.bias() == region.bias()
                    : now.isExecutable();
        }
    }

    AddressSpace(Program program, Catalog catalog) {
        this.catalog = catalog;
        this.program = program;
    }

    /** A forked process has the traps of its parent, even if its memory is closed to the tracer. */
    void inherit(AddressSpace parent) {
        mappings = parent.mappings;
    }

    ProcessMemory memory() throws IOException {
        return program.memory();
    }

    /** Reads its mappings again, and returns the new ones. */
    List<Mapping> scan() throws IOException {
        List<MemoryMapping> regions = memory().regions();
        List<Mapping> kept = mappings.stream()
                .filter(it -> regions.stream().anyMatch(it::survivesIn))
                .toList();
        List<Mapping> added = new ArrayList<>();
        for (MemoryMapping region : regions) {
            if (!region.isExecutable() || !region.hasFile()) continue;
            if (kept.stream().anyMatch(it -> it.region().contains(region.start()))) continue;
            catalog.image(region.name()).ifPresent(image -> added.add(new Mapping(image, region)));
        }
        mappings = Stream.concat(kept.stream(), added.stream()).toList();
        return added;
    }

    Stream<ElfImage> images() {
        return mappings.stream().map(Mapping::image);
    }

    /** Sets many traps with one write, in code that has not run yet. The candidates are in ascending order. */
    void prepare(Mapping mapping, Collection<Entry> candidates, Predicate<String> wanted) throws IOException {
        ElfImage image = mapping.image();
        if (image.loaderHook().isPresent()) write(mapping, image.loaderHook().orElseThrow(), ElfImage.TRAP);
        MemoryMapping region = mapping.region();
        List<Entry> entries = candidates.stream()
                .filter(entry -> entry.offset() >= region.offset())
                .filter(entry -> mapping.addressOf(entry) + Long.BYTES < region.end())
                .filter(entry -> wanted.test(entry.function()))
                .toList();
        if (entries.isEmpty()) return;
        Entry first = entries.getFirst();
        int length = entries.getLast().offset() - first.offset() + Long.BYTES;
        ByteBuffer code = memory().read(mapping.addressOf(first), length);
        for (Entry entry : entries) {
            int index = entry.offset() - first.offset();
            if (entry.matches(code.getLong(index))) code.put(index, ElfImage.TRAP);
        }
        byte[] trapped = new byte[length];
        code.get(0, trapped);
        memory().write(mapping.addressOf(first), trapped);
    }

    void setTrap(String function, boolean set) throws IOException {
        for (Mapping mapping : mappings) setTrap(mapping, function, set);
    }

    void setTrap(Mapping mapping, String function, boolean set) throws IOException {
        for (Entry entry : mapping.image().entriesOf(function))
            write(mapping, entry, set ? ElfImage.TRAP : entry.original());
    }

    private void write(Mapping mapping, Entry entry, byte value) throws IOException {
        if (!isLoaded(mapping, entry)) return;
        try {
            memory().write(mapping.addressOf(entry), value);
        } catch (IOException e) {
            if (isLoaded(mapping, entry)) throw e; // otherwise the process or its library has just gone
        }
    }

    private boolean isLoaded(Mapping mapping, Entry entry) {
        long address = mapping.addressOf(entry);
        return mapping.region().contains(address)
                && Unchecked.orElse(false, () -> entry.matches(memory().readLong(address)));
    }

    boolean isLoaderHook(long address) {
        return mappings.stream()
                .anyMatch(it -> it.image().loaderHook().stream().anyMatch(hook -> it.addressOf(hook) == address));
    }

    Optional<Entry> entryAt(long address) {
        return mappings.stream()
                .filter(it -> it.region().contains(address))
                .findFirst()
                .flatMap(it -> it.image().entryAt(address - it.region().bias()));
    }
}
