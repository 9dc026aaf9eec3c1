package simulation.checkpoint;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import simulation.io.NamedFile;
import simulation.kernel.DrivenThread;
import simulation.kernel.NotRestorable;
import simulation.kernel.SimProcess;
import simulation.kernel.Sys;
import trace.MemoryMapping;

/** The address space of a process. A region with few changed pages is mapped as before, and gets those written. */
final class SavedMemory {
    private static final int MAX_WRITTEN_PAGES = 64;
    private static final int MAP_SHARED = 0x1;
    private static final int MAP_GROWSDOWN = 0x100;
    private static final int O_RDONLY = 0;
    private static final int O_RDWR = 2;

    private final PageFile pageFile;
    private final List<Long> fromExec = new ArrayList<>();
    private final List<MemoryMapping> anonymous = new ArrayList<>();
    private final Map<NamedFile, List<MemoryMapping>> ofFiles = new LinkedHashMap<>();
    private final Map<MemoryMapping, Long> positionsInPageFile = new LinkedHashMap<>();
    private final Map<Long, byte[]> writtenPages = new LinkedHashMap<>();

    SavedMemory(SimProcess process, PageFile pageFile) throws IOException {
        this.pageFile = pageFile;
        for (MemoryMapping mapping : Mappings.of(process)) {
            if (Mappings.comesWithExec(mapping)) fromExec.add(mapping.start());
            else save(mapping, new PageReader(process));
        }
    }

    private void save(MemoryMapping mapping, PageReader reader) throws IOException {
        boolean hasFile = NamedFile.isPath(mapping.name());
        if (mapping.overlaps(DrivenThread.SCRATCH_START, DrivenThread.SCRATCH_START + DrivenThread.SCRATCH_BYTES))
            throw new NotRestorable(reader.process() + " uses addresses that the simulator needs");
        long[] changed = mapping.isShared() && hasFile ? new long[0] : reader.changedPages(mapping);
        if (changed.length > MAX_WRITTEN_PAGES && !mapping.isStack() && !mapping.isShared()) {
            long position = pageFile.reserve(mapping.length());
            positionsInPageFile.put(mapping, position);
            for (long page : hasFile ? PageReader.allPages(mapping).toArray() : changed)
                pageFile.write(position + page - mapping.start(), reader.read(page));
            return;
        }
        if (hasFile)
            ofFiles.computeIfAbsent(NamedFile.of(mapping.name()), _ -> new ArrayList<>())
                    .add(mapping);
        else anonymous.add(mapping);
        for (long page : changed) writtenPages.put(page, reader.read(page));
    }

    /** The thread has just loaded the same program. */
    void restore(DrivenThread thread) throws IOException {
        List<Long> loaded = Mappings.of(thread.process()).stream()
                .filter(Mappings::comesWithExec)
                .map(MemoryMapping::start)
                .toList();
        if (!loaded.equals(fromExec))
            throw new IOException("the program of " + thread.process() + " is loaded at other addresses");
        for (MemoryMapping mapping : anonymous)
            Mappings.map(thread, mapping, flagsOf(mapping) | Mappings.MAP_ANONYMOUS, -1, 0);
        for (var file : ofFiles.entrySet()) mapFile(thread, file.getKey(), file.getValue());
        if (!positionsInPageFile.isEmpty()) mapPageFile(thread);
        writtenPages.forEach(thread.process().memory()::patch);
    }

    private static int flagsOf(MemoryMapping mapping) {
        return (mapping.isShared() ? MAP_SHARED : Mappings.MAP_PRIVATE) | (mapping.isStack() ? MAP_GROWSDOWN : 0);
    }

    private static void mapFile(DrivenThread thread, NamedFile file, List<MemoryMapping> mappings) throws IOException {
        boolean writes = mappings.stream().anyMatch(it -> it.isShared() && it.isWritable());
        int descriptor = file.open(thread, writes ? O_RDWR : O_RDONLY);
        for (MemoryMapping mapping : mappings)
            Mappings.map(thread, mapping, flagsOf(mapping), descriptor, mapping.offset());
        thread.run(Sys.CLOSE, descriptor);
    }

    private void mapPageFile(DrivenThread thread) throws IOException {
        int descriptor = pageFile.openIn(thread);
        for (var region : positionsInPageFile.entrySet())
            Mappings.map(thread, region.getKey(), Mappings.MAP_PRIVATE, descriptor, region.getValue());
        thread.run(Sys.CLOSE, descriptor);
        DiscardedPages.watch(
                thread.process(),
                positionsInPageFile.keySet().stream()
                        .filter(MemoryMapping::isAnonymous)
                        .toList());
    }
}
