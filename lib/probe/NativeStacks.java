package probe;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import kit.Unchecked;
import org.apache.commons.lang3.StringUtils;
import trace.MemoryMapping;
import trace.ProcessMemory;
import trace.Program;
import trace.Register;
import trace.ThreadFiles;
import trace.Tracee;

/** Names the native and Go functions on the stack of a stopped thread. It stops where it would have to guess. */
public final class NativeStacks {
    private static final int MAX_DEPTH = 64;
    private static final Set<String> JDK_LIBRARIES = Set.of("libjava.so", "libnio.so", "libjvm.so");

    private final Catalog catalog;
    /** The keys are the inodes and names of the files. */
    private final Map<String, Optional<ElfImage>> images = new HashMap<>();

    private final Map<Program, List<MemoryMapping>> regions = new WeakHashMap<>();
    private final Map<Program, Map<Long, Optional<Caller>>> callersByAddress = new WeakHashMap<>();

    private record Caller(Optional<ElfImage.Entry> entry, boolean isOwn, FrameRule rule) {}

    public NativeStacks() {
        this(new Catalog());
    }

    private NativeStacks(Catalog catalog) {
        this.catalog = catalog;
    }

    /** It shares the parsed programs with other simulated runs. */
    public static NativeStacks ofSimulation() {
        return new NativeStacks(new Catalog(ElfImages.ofSimulation(file -> file)));
    }

    /** The innermost first, without those of common libraries. None if no frame has a symbol. */
    public synchronized List<String> callers(Tracee thread, int limit) {
        List<ElfImage.Entry> found = new ArrayList<>();
        Unchecked.quietly(() -> unwind(thread, new HashMap<>(), found, limit, false));
        return found.stream().anyMatch(ElfImage.Entry::hasSymbol)
                ? found.stream().map(ElfImage.Entry::function).toList()
                : List.of();
    }

    /** As {@link #callers}, but also the functions of linked-in libraries, and offsets for those without a symbol. */
    public synchronized List<String> allCallers(Tracee thread) {
        List<ElfImage.Entry> found = new ArrayList<>();
        Unchecked.quietly(() -> unwind(thread, new HashMap<>(), found, MAX_DEPTH, true));
        return found.stream().map(ElfImage.Entry::function).toList();
    }

    /** As {@link #callers}, also without symbols. It is fast, but does not notice code that has been replaced. */
    public synchronized List<String> cachedCallers(Tracee thread) {
        Map<Long, Optional<Caller>> known = callersByAddress.computeIfAbsent(thread.program(), _ -> new HashMap<>());
        List<ElfImage.Entry> found = new ArrayList<>();
        Unchecked.quietly(() -> unwind(thread, known, found, MAX_DEPTH, false));
        return found.stream().map(ElfImage.Entry::function).toList();
    }

    private void unwind(
            Tracee thread, Map<Long, Optional<Caller>> known, List<ElfImage.Entry> found, int limit, boolean keepsAll)
            throws IOException {
        var memory = new PageReader(thread.program().memory());
        long next = thread.get(Register.RIP);
        long stack = thread.get(Register.RSP);
        long base = thread.get(Register.RBP);
        for (int depth = 0; depth < MAX_DEPTH && found.size() < limit; depth++) {
            long address = next - 1; // a call may be the last instruction of its function
            if (!known.containsKey(address)) known.put(address, callerAt(thread, address));
            Optional<Caller> caller = known.get(address);
            if (caller.isEmpty()) return;
            if (keepsAll || caller.get().isOwn()) caller.get().entry().ifPresent(found::add);
            FrameRule rule = caller.get().rule();
            stack = (rule.usesRbp() ? base : stack) + rule.offset();
            next = memory.readLong(stack - Long.BYTES);
            if (rule.savedRbp().isPresent())
                base = memory.readLong(stack + rule.savedRbp().getAsLong());
        }
    }

    private Optional<Caller> callerAt(Tracee thread, long address) throws IOException {
        Optional<MemoryMapping> region = regionAt(thread.program(), address).filter(NativeStacks::isUnwound);
        Optional<ElfImage> image = region.flatMap(it -> image(thread, it));
        if (image.isEmpty()) return Optional.empty();
        long bias = region.get().bias();
        Optional<FrameTable.Frame> frame = image.get().frameAt(address - bias);
        if (frame.isEmpty()) return Optional.empty();
        Optional<ElfImage.Entry> entry = image.get().entryAt(frame.get().function());
        ProcessMemory memory = thread.program().memory();
        // the file may have been replaced, or the library unloaded
        if (entry.isPresent()
                && !entry.get().matches(memory.readLong(bias + entry.get().offset()))) return Optional.empty();
        boolean isOwn = entry.isPresent()
                && image.get().ownFunctions().containsKey(entry.get().function());
        return Optional.of(new Caller(entry, isOwn, frame.get().rule()));
    }

    /** The libraries of the JDK lead only to Java frames, which have no table. */
    private static boolean isUnwound(MemoryMapping region) {
        return region.hasFile() && !JDK_LIBRARIES.contains(StringUtils.substringAfterLast(region.name(), "/"));
    }

    private Optional<MemoryMapping> regionAt(Program program, long address) throws IOException {
        Optional<MemoryMapping> known = cachedRegionAt(program, address);
        if (known.isPresent()) return known;
        regions.put(
                program,
                program.memory().regions().stream()
                        .filter(MemoryMapping::isExecutable)
                        .toList());
        return cachedRegionAt(program, address);
    }

    private Optional<MemoryMapping> cachedRegionAt(Program program, long address) {
        return regions.getOrDefault(program, List.of()).stream()
                .filter(it -> it.contains(address))
                .findFirst();
    }

    private Optional<ElfImage> image(Tracee thread, MemoryMapping region) {
        return images.computeIfAbsent(
                region.fileKey() + region.name(),
                _ -> catalog.image(thread.files()
                        .locate(ThreadFiles.WORKING_DIRECTORY, region.name(), true)
                        .path()));
    }
}
