package crash.record;

import disk.Content;
import disk.FileOp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import trace.FileStatus;
import trace.MemoryMapping;
import trace.NativeFiles;

/** Follows shared mappings. It asks the kernel for their addresses, so mremap, munmap and fork need no stop. */
record MapCalls(Session session, FileCall call) {
    static final int MAP_SHARED = 1;
    static final int PROT_WRITE = 2;
    static final int MS_SYNC = 4;

    private static final int MAP_ANONYMOUS = 0x20;

    void record() throws IOException {
        switch (call.type()) {
            case MMAP -> map();
            case MSYNC -> sync();
            default -> protect();
        }
    }

    /** The call is awaited, so that no later look at the mappings can miss it. */
    private void map() {
        if (!call.hasFlag(3, MAP_SHARED) || call.hasFlag(3, MAP_ANONYMOUS)) return;
        Optional<FileStatus> file = call.status(call.target());
        Optional<Long> inode = file.flatMap(session.folder::inodeOf);
        if (inode.isEmpty() && call.hasFlag(2, PROT_WRITE)) file.ifPresent(session.outside::noteWrite);
        if (inode.isEmpty()) return;
        boolean mayWrite = call.files()
                .describe(call.descriptor())
                .filter(it -> (it.flags() & OpenCalls.O_RDWR) != 0)
                .isPresent();
        if (!mayWrite) return;
        long address = call.syscall().run().orElse(0);
        if (address < 0) return;
        session.mapped.add(inode.get(), call.hasFlag(2, PROT_WRITE));
        if (session.folder.knowsMappedDevice()) return;
        for (MemoryMapping mapping : call.files().sharedMappings())
            if (mapping.start() == address) session.folder.noteOwnMapping(mapping);
    }

    private void protect() {
        if (!session.mapped.hasReadOnly() || !call.hasFlag(2, PROT_WRITE)) return;
        for (MemoryMapping mapping : mappingsInRange()) {
            session.folder.inodeOf(call.files(), mapping).ifPresent(inode -> {
                call.syscall().run();
                session.mapped.add(inode, true);
            });
        }
    }

    private void sync() throws IOException {
        if (!call.hasFlag(2, MS_SYNC)) return;
        List<FileOp> syncs = new ArrayList<>();
        for (MemoryMapping mapping : mappingsInRange()) {
            if (call.files().isOfReadOnlyFile(mapping)) continue; // Linux skips it, and reports success
            long from = Math.max(start(), mapping.start());
            long length = Math.min(end(), mapping.end()) - from;
            long offset = mapping.offset() + from - mapping.start();
            NativeFiles.status(call.files().pathOf(mapping)).ifPresent(session.outside::noteSync);
            session.folder
                    .inodeOf(call.files(), mapping)
                    .ifPresent(inode -> syncs.add(new FileOp.Sync(inode, offset, length, true)));
        }
        if (!syncs.isEmpty()) session.sync(call, "msync", syncs);
    }

    List<MemoryMapping> mappingsInRange() {
        call.requireAccess();
        return call.files().sharedMappings().stream()
                .filter(mapping -> Math.max(start(), mapping.start()) < Math.min(end(), mapping.end()))
                .toList();
    }

    private long start() {
        return call.argument(0);
    }

    private long end() {
        return start() + Math.ceilDiv(call.argument(1), Content.PAGE_SIZE) * Content.PAGE_SIZE;
    }
}
