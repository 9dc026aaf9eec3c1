package lossydisk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.cryptomator.jfuse.api.Fuse;
import org.cryptomator.jfuse.api.FuseMountFailedException;

/** Lets Linux show a disk as a folder, by libfuse3. */
public final class Mount {
    private static final List<String> FOLDERS =
            List.of("/usr/lib", "/usr/lib64", "/lib64", "/usr/lib/x86_64-linux-gnu", "/usr/lib/aarch64-linux-gnu");
    private static final List<String> LIBRARIES = List.of("libfuse3.so.3", "libfuse3.so.4");
    private static final int MKNOD = 2;
    private static final int LINK = 8;
    private static final int ALLOCATE = 39;
    private static final int ROOT = 0;
    private static final int UNMOUNT_MS = 3000;
    /** Without any cache of names and attributes, each path costs two calls for each of its folders. */
    private static final String CACHE_SECONDS = "0.02";
    /** The kernel rounds up to its ticks, of up to 10 ms. */
    private static final int CACHE_EXPIRY_MS = 50;

    private Mount() {}

    /** After a power cut, which changes files behind the kernel's back: waits until it has forgotten the old ones. */
    public static void awaitCacheExpiry() throws InterruptedException {
        Thread.sleep(CACHE_EXPIRY_MS);
    }

    /** Until this JVM ends. */
    public static void at(Path folder, Disk disk)
            throws IOException, ReflectiveOperationException, FuseMountFailedException {
        var builder = Fuse.builder();
        FOLDERS.stream()
                .flatMap(in -> LIBRARIES.stream().map(name -> Path.of(in, name)))
                .filter(Files::exists)
                .findFirst()
                .map(Path::toString)
                .ifPresent(builder::setLibraryPath); // jfuse knows libfuse3.so only
        var door = new Door(disk);
        Fuse fuse = builder.build(door);
        bind(fuse, door, MKNOD, "mknod", ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG);
        bind(fuse, door, LINK, "link", ValueLayout.ADDRESS, ValueLayout.ADDRESS);
        bind(
                fuse,
                door,
                ALLOCATE,
                "allocate",
                ValueLayout.ADDRESS,
                ValueLayout.JAVA_INT,
                ValueLayout.JAVA_LONG,
                ValueLayout.JAVA_LONG,
                ValueLayout.ADDRESS);
        PathlessCalls.install(operationsOf(fuse));
        // Root lets others in, such as a server
        // that refuses to run as root; others need auto_unmount, by which
        // libfuse leaves the device to fusermount3
        boolean root = (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid") == ROOT;
        fuse.mount(
                "lossydisk",
                folder,
                "-o",
                "fsname=lossydisk,default_permissions,attr_timeout=" + CACHE_SECONDS + ",entry_timeout=" + CACHE_SECONDS
                        + "," + (root ? "allow_other" : "auto_unmount"));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> unmount(fuse), "unmount"));
    }

    /** jfuse unmounts at once, but may then wait for its loop, which ends with this JVM. */
    private static void unmount(Fuse fuse) {
        Thread closing = Thread.ofPlatform().daemon().start(() -> {
            try {
                fuse.close();
            } catch (TimeoutException e) {
                System.err.println("a disk is still busy");
            }
        });
        try {
            closing.join(UNMOUNT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** jfuse 0.7.3 declares mknod, link and fallocate, and does not pass them to libfuse; this fills their places in its struct fuse_operations. */
    private static void bind(Fuse fuse, Door door, int place, String method, MemoryLayout... types)
            throws ReflectiveOperationException {
        var function = FunctionDescriptor.of(ValueLayout.JAVA_INT, types);
        var stub = Linker.nativeLinker()
                .upcallStub(
                        MethodHandles.lookup().bind(door, method, function.toMethodType()), function, Arena.global());
        operationsOf(fuse).setAtIndex(ValueLayout.ADDRESS, place, stub);
    }

    private static MemorySegment operationsOf(Fuse fuse) throws ReflectiveOperationException {
        var struct = Fuse.class.getDeclaredField("fuseOperationsStruct");
        struct.setAccessible(true);
        return (MemorySegment) struct.get(fuse);
    }
}
