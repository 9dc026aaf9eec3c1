package simulation.checkpoint;

import java.io.IOException;
import java.util.List;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.DrivenThread;
import simulation.kernel.Kernel;
import simulation.kernel.Key;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import trace.MemoryMapping;

/** Makes memory from the {@link PageFile} anonymous again when madvise discards it. Allocators expect zeros there. */
record DiscardedPages(Kernel kernel) implements Lifecycle, CallHandler {
    private static final int ADVICE = 2;
    private static final int MADV_DONTNEED = 4;
    private static final int MADV_FREE = 8;
    private static final Key<List<MemoryMapping>> WATCHED = new Key<>();

    void install() {
        kernel.add(this);
        kernel.handleIf(Sys.MADVISE, ADVICE, MADV_DONTNEED | MADV_FREE, this);
    }

    static void watch(SimProcess process, List<MemoryMapping> formerlyAnonymous) {
        process.set(WATCHED, formerlyAnonymous);
    }

    @Override
    public void processStarted(SimProcess child, SimThread creator) {
        child.set(WATCHED, creator.process().get(WATCHED));
    }

    @Override
    public void programLoaded(SimThread thread) {
        thread.process().set(WATCHED, List.of());
    }

    @Override
    public void handle(Call call) throws IOException {
        long start = call.argument(0);
        long end = start + call.argument(1);
        boolean discards = call.intArgument(ADVICE) == MADV_DONTNEED || call.intArgument(ADVICE) == MADV_FREE;
        if (!discards || start % Mappings.PAGE_BYTES != 0 || end <= start) return;
        if (call.process().get(WATCHED).stream().noneMatch(it -> it.overlaps(start, end))) return;
        var thread = DrivenThread.inCall(kernel, call.thread());
        for (MemoryMapping mapping : Mappings.of(call.process()))
            if (PageFile.backs(mapping) && mapping.overlaps(start, end))
                Mappings.map(thread, mapping.within(start, end), Mappings.MAP_PRIVATE | Mappings.MAP_ANONYMOUS, -1, 0);
    }
}
