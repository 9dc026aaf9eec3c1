package probe;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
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

    private record Caller(
            Optional<ElfImage.Entry> entry, boolean isOwn, FrameRule rule, Supplier<Optional<String>> sourceLine) {
        String function() {
            return entry.orElseThrow().function();
        }
    }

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

    /** Whether this name of a caller is a symbol, and not just an offset. */
    public static boolean hasSymbol(String function) {
        return !function.contains(ElfImage.UNNAMED);
    }

    /** The innermost first, without those of common libraries. None if no frame has a symbol. */
    public synchronized List<String> callers(Tracee thread, int limit) {
        return ownCallers(thread, limit).stream().map(Caller::function).toList();
    }

    /** As {@link #callers}, each with its file and line where those are known. That may start a process for each. */
    public synchronized List<String> withSourceLines(Tracee thread, int limit) {
        return ownCallers(thread, limit).stream()
                .map(it -> it.function()
                        + it.sourceLine
                                .get()
                                .map(line -> " (" + new File(line).getName() + ")")
                                .orElse(""))
                .toList();
    }

    private List<Caller> ownCallers(Tracee thread, int limit) {
        List<Caller> found = unwind(thread, new HashMap<>(), limit, false);
        return found.stream().anyMatch(it -> hasSymbol(it.function())) ? found : List.of();
    }

    /** As {@link #callers}, but also the functions of linked-in libraries, and offsets for those without a symbol. */
    public synchronized List<String> allCallers(Tracee thread) {
        return unwind(thread, new HashMap<>(), MAX_DEPTH, true).stream()
                .map(Caller::function)
                .toList();
    }

    /** As {@link #callers}, also without symbols. It is fast, but does not notice code that has been replaced. */
    public synchronized List<String> cachedCallers(Tracee thread) {
        Map<Long, Optional<Caller>> known = callersByAddress.computeIfAbsent(thread.program(), _ -> new HashMap<>());
        return unwind(thread, known, MAX_DEPTH, false).stream()
                .map(Caller::function)
                .toList();
    }

    private List<Caller> unwind(Tracee thread, Map<Long, Optional<Caller>> known, int limit, boolean keepsAll) {
        List<Caller> found = new ArrayList<>();
        Unchecked.quietly(() -> unwindInto(found, thread, known, limit, keepsAll));
        return found;
    }

    private void unwindInto(
            List<Caller> found, Tracee thread, Map<Long, Optional<Caller>> known, int limit, boolean keepsAll)
            throws IOException {
        var memory = new PageReader(thread.program().memory());
        // outside a system call, the thread is at an instruction that it has yet to run, such as one that has faulted
        long next = thread.get(Register.RIP) + (thread.get(Register.ORIG_RAX) < 0 ? 1 : 0);
        long stack = thread.get(Register.RSP);
        long base = thread.get(Register.RBP);
        for (int depth = 0; depth < MAX_DEPTH && found.size() < limit; depth++) {
            long address = next - 1; // a call may be the last instruction of its function
            if (!known.containsKey(address)) known.put(address, callerAt(thread, address));
            Optional<Caller> caller = known.get(address);
            if (caller.isEmpty()) return;
            if (caller.get().entry().isPresent() && (keepsAll || caller.get().isOwn())) found.add(caller.get());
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
        Supplier<Optional<String>> sourceLine =
                () -> image.get().sourceAt((int) (address - bias), Path.of(fileOf(thread, region.get())));
        return Optional.of(new Caller(entry, isOwn, frame.get().rule(), sourceLine));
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
        return images.computeIfAbsent(region.fileKey() + region.name(), _ -> catalog.image(fileOf(thread, region)));
    }

    private static String fileOf(Tracee thread, MemoryMapping region) {
        return thread.files()
                .locate(ThreadFiles.WORKING_DIRECTORY, region.name(), true)
                .path();
    }
}
