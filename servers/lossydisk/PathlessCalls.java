package lossydisk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Once the folder of an open file is removed, libfuse passes a null path, which jfuse cannot read. This puts the file's
 * name among the {@link Orphans} in its place.
 */
final class PathlessCalls {
    /** The places in struct fuse_operations, each with the arguments between the path and the fuse_file_info. */
    private static final Map<Integer, List<MemoryLayout>> CALLS = Map.ofEntries(
            Map.entry(0, List.of(ADDRESS)), // getattr
            Map.entry(9, List.of(JAVA_INT)), // chmod
            Map.entry(10, List.of(JAVA_INT, JAVA_INT)), // chown
            Map.entry(11, List.of(JAVA_LONG)), // truncate
            Map.entry(13, List.of(ADDRESS, JAVA_LONG, JAVA_LONG)), // read
            Map.entry(14, List.of(ADDRESS, JAVA_LONG, JAVA_LONG)), // write
            Map.entry(17, List.of()), // release
            Map.entry(18, List.of(JAVA_INT)), // fsync
            Map.entry(26, List.of(JAVA_INT)), // fsyncdir
            Map.entry(32, List.of(ADDRESS)), // utimens
            Map.entry(39, List.of(JAVA_INT, JAVA_LONG, JAVA_LONG))); // fallocate

    /** That of fh in struct fuse_file_info. */
    private static final long HANDLE_OFFSET = 16;

    private PathlessCalls() {}

    /** Wraps the functions that the struct has by now. */
    static void install(MemorySegment operations) throws ReflectiveOperationException {
        Linker linker = Linker.nativeLinker();
        MethodHandle pathOf = MethodHandles.lookup()
                .findStatic(
                        PathlessCalls.class,
                        "pathOf",
                        MethodType.methodType(MemorySegment.class, MemorySegment.class, MemorySegment.class));
        CALLS.forEach((place, between) -> {
            var function = FunctionDescriptor.of(JAVA_INT, ADDRESS)
                    .appendArgumentLayouts(between.toArray(MemoryLayout[]::new))
                    .appendArgumentLayouts(ADDRESS);
            MethodHandle original = linker.downcallHandle(operations.getAtIndex(ADDRESS, place), function);
            int info = between.size() + 1;
            // (path, ..., info) becomes original(pathOf(path, info), ..., info)
            int[] order = IntStream.concat(IntStream.of(0, info), IntStream.rangeClosed(1, info))
                    .toArray();
            MethodHandle wrapper = MethodHandles.permuteArguments(
                    MethodHandles.collectArguments(original, 0, pathOf), function.toMethodType(), order);
            operations.setAtIndex(ADDRESS, place, linker.upcallStub(wrapper, function, Arena.global()));
        });
    }

    @SuppressWarnings("UnusedMethod") // called through its handle
    private static MemorySegment pathOf(MemorySegment path, MemorySegment info) {
        if (path.address() != 0) return path;
        long handle = info.reinterpret(HANDLE_OFFSET + Long.BYTES).get(JAVA_LONG, HANDLE_OFFSET);
        return Arena.ofAuto()
                .allocateFrom("/" + Orphans.nameOf(Handle.of(handle).inode()));
    }
}
