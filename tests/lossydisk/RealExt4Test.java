package lossydisk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.LossyDisk;
import cluster.LossyDisks;
import cluster.PowerCut;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Result;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import search.Dice;

/** The same seeded file operations on the lossy disk and on a real ext4. A copy of the mounted image is its power loss. */
@Tag("long")
class RealExt4Test {
    private static final int SEQUENCES = Integer.parseInt(System.getenv().getOrDefault("EXT4_SEQUENCES", "34"));
    private static final int STEPS = 10;
    private static final int BLOCK = 4096;
    private static final int TRIMMED_BYTES = 12;
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> VERBS = List.of(
            "append",
            "append",
            "overwrite",
            "rewrite",
            "shorten",
            "rename",
            "rename",
            "delete",
            "fsync",
            "fdatasync",
            "fdatasync",
            "fsync-folder");
    private static final List<String> KNOWN = List.of(
            "append c,rewrite c,append a,fdatasync a",
            "append c,append a,fdatasync a",
            "rename a c,overwrite b,fdatasync b",
            "rename a c,fsync b",
            "append b,shorten b,rename a c,fdatasync b",
            "rename a c,append b,fdatasync b",
            "append c,rename c a,fsync-folder a",
            "rename a c,overwrite b,fsync b",
            "rename a c,overwrite-dsync b",
            "rename a c,overwrite-sync b",
            "overwrite b,trim b,append a,fdatasync a",
            "append c,trim c,append a,fdatasync a");
    /** Longer than a tick of the clock of file times, and than the write-back that a close begins. */
    private static final Duration SETTLING = Duration.ofMillis(12);

    @TempDir
    private Path folder;

    private ChildProcess.Said shell(String script) throws IOException {
        return ChildProcess.run(new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true));
    }

    private void require(String script) throws IOException {
        var said = shell(script);
        assertThat(said.text(), said.exitCode(), is(0));
    }

    @Test
    void bothKeepAndLoseTheSame() throws IOException {
        LossyDisks.unavailableOnMachine().ifPresent(Assumptions::abort);
        var mounted = shell(
                "mkdir real copy; truncate -s 16M image; mkfs.ext4 -q -b 4096 -E lazy_itable_init=0 image; mount -o"
                        + " loop,commit=600 image real");
        assumeTrue(mounted.exitCode() == 0, "a loop image needs root: " + mounted.text());
        List<String> differences = new ArrayList<>();
        try {
            Result result = TestCase.run(folder, List.of("--timeout", "3600"), c -> {
                c.closeAtEnd(PowerCut.of("ext4:1:end"));
                LossyDisk disk = LossyDisks.under(c, List.of("n1")).all().getFirst();
                for (int seed = 0; seed < SEQUENCES; seed++) {
                    List<String> steps =
                            seed < KNOWN.size() ? List.of(KNOWN.get(seed).split(",")) : drawn(seed);
                    // the real write-back can be slower than the pause on a busy machine; an error of the model comes
                    // each time
                    difference(disk, steps, SETTLING)
                            .flatMap(_ -> Unchecked.get(() -> difference(disk, steps, SETTLING.multipliedBy(15))))
                            .ifPresent(differences::add);
                }
                c.check("disks.agree", differences, empty());
            });
            assertThat(result.reason() + "\n" + String.join("\n", differences), result.verdict(), is(Verdict.PASS));
        } finally {
            shell("umount copy || :; umount real");
        }
    }

    private static List<String> drawn(int seed) {
        var dice = new Dice(seed);
        return Stream.generate(() -> dice.oneOf(VERBS) + " " + dice.oneOf(NAMES) + " " + dice.oneOf(NAMES))
                .limit(STEPS)
                .toList();
    }

    private Optional<String> difference(LossyDisk disk, List<String> steps, Duration pause) throws Exception {
        List<Path> roots = List.of(folder.resolve("real"), disk.folder());
        for (Path root : roots)
            for (String step : "delete a,delete b,delete c,append a,append a,append b,fsync a,fsync b,fsync-folder a"
                    .split(",", -1)) take(root, step, '.');
        for (int i = 0; i < steps.size(); i++) {
            Thread.sleep(pause);
            for (Path root : roots) take(root, steps.get(i), (char) ('0' + i));
        }
        Thread.sleep(pause);
        disk.losePower();
        require("cp image crashed; mount -o loop crashed copy");
        String real = content(folder.resolve("copy"));
        require("umount copy; rm crashed");
        String ours = content(disk.folder());
        return real.equals(ours)
                ? Optional.empty()
                : Optional.of(steps + ": ext4 has " + real + ", and the lossy disk " + ours);
    }

    private static void take(Path root, String step, char fill) throws IOException {
        String[] words = step.split(" ", -1);
        Path file = root.resolve(words[1]);
        byte[] block = String.valueOf(fill).repeat(BLOCK).getBytes(UTF_8);
        if (!Files.exists(file) && !Set.of("append", "rewrite", "fsync-folder").contains(words[0])) return;
        switch (words[0]) {
            case "append" -> Files.write(file, block, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            case "overwrite" -> Files.write(file, block, StandardOpenOption.WRITE);
            case "overwrite-dsync" -> Files.write(file, block, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
            case "overwrite-sync" -> Files.write(file, block, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            case "rewrite" -> Files.write(file, block);
            case "rename" -> Files.move(file, root.resolve(words[2]), StandardCopyOption.ATOMIC_MOVE);
            case "delete" -> Files.delete(file);
            case "shorten", "trim" -> {
                try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.truncate(words[0].equals("trim") ? TRIMMED_BYTES : Math.max(0, channel.size() - BLOCK));
                }
            }
            default -> {
                try (var channel = FileChannel.open(words[0].equals("fsync-folder") ? root : file)) {
                    channel.force(!words[0].equals("fdatasync"));
                }
            }
        }
    }

    /** A character for each block of each file; a hole is an underscore. */
    private static String content(Path root) throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String name : NAMES)
            if (Files.exists(root.resolve(name)))
                files.put(
                        name,
                        Files.readString(root.resolve(name))
                                .replaceAll("(.)\\1{4095}", "$1")
                                .replace('\0', '_'));
        return files.toString();
    }
}
