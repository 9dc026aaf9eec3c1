package lossydisk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import cluster.DiskMode;
import cluster.LossyDisk;
import cluster.LossyDisks;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import kit.Case;
import kit.ChildProcess;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Behaviour in which the kernel has a part: mapped files, flags of open files, sockets and FIFOs. */
@Tag("long")
class MountedDiskTest {
    private static final int REPLACEMENTS = 500;

    @TempDir
    private Path temp;

    private void run(Case.Body body) {
        Result result = TestCase.run(temp, List.of("--fuse"), body);
        Assumptions.assumeFalse(result.verdict() == Verdict.SKIP, result.reason());
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private static LossyDisk mount(Case c) {
        return LossyDisks.under(c, List.of("n1")).all().getFirst();
    }

    private static void changeMapped(Path file, Runnable beforeUnmapping) throws IOException {
        try (var arena = Arena.ofConfined()) {
            try (var channel = FileChannel.open(file, READ, WRITE)) {
                var memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, 1, arena);
                memory.fill((byte) 'x');
                beforeUnmapping.run();
            } catch (IOException _) {
                // the close may report the failed write-back, which the next fsync then reports again
            }
        }
    }

    private static boolean syncs(Path file) {
        try (var channel = FileChannel.open(file, WRITE)) {
            channel.force(true);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void noErrorOfAMappedFileOutlivesAPowerLoss() {
        run(c -> {
            LossyDisk disk = mount(c);
            Path file = Files.writeString(disk.folder().resolve("mapped"), "old");
            disk.settle();
            changeMapped(file, disk::losePower);
            c.check("late-write.leaves-no-error", syncs(file), is(true));
            c.check("late-write.is-lost", Files.readString(file), is("old"));

            changeMapped(file, () -> disk.failNext("write"));
            disk.losePower();
            c.check("failed-write.is-forgotten", syncs(file), is(true));

            changeMapped(file, () -> disk.failNext("write"));
            c.check("failed-write.is-reported-once", List.of(syncs(file), syncs(file)), is(List.of(false, true)));
        });
    }

    /** A page that is dropped during a write can come back stale, which SQLite reports as a corrupt database. */
    @Test
    void theKernelKeepsThePagesOfAFileInUse() {
        run(c -> {
            int size = 1 << 20;
            Path file = Files.write(mount(c).folder().resolve("shared"), new byte[size]);
            try (var arena = Arena.ofConfined();
                    var channel = FileChannel.open(file, READ, WRITE)) {
                var firstPage = channel.map(FileChannel.MapMode.READ_ONLY, 0, Entry.PAGE, arena);
                firstPage.load();
                channel.write(ByteBuffer.allocate(1), size - 1);
                channel.read(ByteBuffer.allocate(1), size - 1);
                c.check("write.keeps-pages", firstPage.isLoaded(), is(true));

                firstPage.load();
                FileChannel.open(file).close();
                c.check("open.keeps-pages", firstPage.isLoaded(), is(true));
            }
        });
    }

    @Test
    void aReaderNeverMissesAFileThatIsReplaced() {
        run(c -> {
            Path file = Files.writeString(mount(c).folder().resolve("current"), "data");
            try (var threads = Executors.newCachedThreadPool()) {
                Future<?> writer = threads.submit(() -> {
                    for (int i = 0; i < REPLACEMENTS; i++) {
                        Path next = Files.writeString(file.resolveSibling("next"), "data", CREATE, WRITE, DSYNC);
                        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
                    }
                    return null;
                });
                Callable<Set<String>> reader = () -> readUntil(writer, file);
                for (var seen : threads.invokeAll(List.of(reader, reader, reader)))
                    c.check("replaced.is-readable", seen.get(), is(Set.of("data")));
                writer.get();
            }
        });
    }

    private static Set<String> readUntil(Future<?> done, Path file) {
        Set<String> seen = new HashSet<>();
        while (!done.isDone()) {
            try {
                seen.add(Files.readString(file));
            } catch (IOException e) {
                // a known difference (docs/reference/disk-faults.md#the-ext4-mode)
                if (!e.toString().contains("Stale file handle")) seen.add(e.toString());
            }
        }
        return seen;
    }

    private static String shell(LossyDisk disk, String script) throws IOException {
        return ChildProcess.run(new ProcessBuilder("sh", "-ec", script)
                        .directory(disk.folder().toFile())
                        .redirectErrorStream(true))
                .text()
                .strip();
    }

    @Test
    void socketsAndFifosWorkAndAreKeptLikeOtherNames() {
        run(c -> {
            LossyDisk disk = mount(c);
            var address = UnixDomainSocketAddress.of(disk.folder().resolve("socket"));
            try (var _ = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
                    var client = SocketChannel.open(address)) {
                c.check("socket.connects", client.isConnected(), is(true));
            }
            String pipes = "mkfifo new; mv new fifo; chmod 640 fifo socket; touch -c fifo; echo hi >fifo & cat fifo";
            c.check("fifo.carries-data", shell(disk, pipes), is("hi"));
            disk.settle();
            shell(disk, "mkfifo unsynced");
            disk.losePower();
            c.check("synced.are-kept", shell(disk, "stat -c %A *; rm *"), is("prw-r-----\nsrw-r-----"));
        });
    }

    @Test
    void aSynchronousWriteKeepsOnlyItsRange() {
        run(c -> {
            LossyDisk disk = mount(c);
            for (String name : List.of("ranged", "whole")) {
                Path file = Files.writeString(disk.folder().resolve(name), "plain");
                try (var channel = FileChannel.open(file, WRITE, DSYNC)) {
                    channel.write(ByteBuffer.wrap(new byte[] {'!'}), Entry.PAGE);
                    if (name.equals("whole")) channel.force(false);
                }
            }
            disk.losePower();
            c.check("dsync.keeps-its-range", shell(disk, "tr -d '\\0' <ranged"), is("!"));
            c.check("fdatasync.keeps-all", shell(disk, "tr -d '\\0' <whole"), is("plain!"));
            c.check("blocks.omit-holes", shell(disk, "truncate -s 1M whole; stat -c %b whole"), is("16"));
        });
    }

    @Test
    void aSelectedModeReachesTheDisk() {
        run(c -> {
            DiskMode.EXT4.select(c);
            LossyDisk disk = mount(c);
            Path log = Files.writeString(disk.folder().resolve("log"), "old");
            disk.settle();
            Path created = Files.createFile(disk.folder().resolve("created"));
            Files.writeString(log, "new", WRITE, DSYNC);
            disk.losePower();
            c.check("dsync.keeps-its-data", Files.readString(log), is("new"));
            c.check("dsync.commits-no-names", Files.exists(created), is(false));
        });
    }
}
