package fault;

import static java.util.stream.Collectors.groupingBy;

import cluster.LossyDisk;
import crash.cause.FilePattern;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kit.NoWitness;
import kit.Unchecked;

/**
 * Damages the files of a node that is down, for good. Witness: what is read back afterwards.
 *
 * @param seed chooses the file and the place in it
 */
public record DiskDamage(LossyDisk disk, Type type, long seed) implements DiskFault {
    private static final int MAX_SCANNED_BYTES = 8 << 20;
    /** In the other cases, all files are equally likely. */
    private static final int LATEST_PERCENT = 75;

    private static final Comparator<Path> BY_NUMBERS =
            Comparator.comparingInt((Path file) -> file.toString().length()).thenComparing(Comparator.naturalOrder());

    public enum Type {
        FLIP_BIT,
        TRUNCATE_FILE,
        WIPE_DISK
    }

    @Override
    public boolean mendedAtEnd() {
        return false;
    }

    @Override
    public Witness inject() {
        String effect = Unchecked.get(() -> type == Type.WIPE_DISK ? wipe() : damageOneFile());
        disk.settle();
        return new Witness(effect, () -> "the damage stays");
    }

    private String wipe() throws IOException {
        List<Path> files = disk.createdByServer();
        if (files.isEmpty()) throw nothingToDamage();
        for (Path file : files.reversed()) Files.delete(file);
        return disk.createdByServer().size() + " of " + files.size() + " files and folders are left";
    }

    private String damageOneFile() throws IOException {
        var random = new SplittableRandom(seed);
        List<Path> files = new ArrayList<>(disk.createdByServer().stream()
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .sorted()
                .toList());
        Collections.shuffle(files, random);
        if (random.nextInt(100) < LATEST_PERCENT) files.sort(Comparator.comparing(supersededIn(files)::contains));
        for (Path file : files) {
            int[] used = nonZeroOffsets(file);
            if (used.length > 0)
                return DiskFile.shortName(file) + damage(file, used[random.nextInt(used.length)], random);
        }
        throw nothingToDamage();
    }

    /** Returns all but the last file of each numbered series, such as snapshots. A start often skips those. */
    static Set<Path> supersededIn(List<Path> files) {
        Set<Path> superseded = new HashSet<>(files);
        Map<String, List<Path>> series = files.stream().collect(groupingBy(it -> FilePattern.of(it.toString())));
        series.values().forEach(some -> superseded.remove(Collections.max(some, BY_NUMBERS)));
        return superseded;
    }

    /** Logs are preallocated, and damage to their zeros would go unnoticed. */
    private static int[] nonZeroOffsets(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_SCANNED_BYTES);
            return IntStream.range(0, bytes.length).filter(i -> bytes[i] != 0).toArray();
        }
    }

    private String damage(Path file, int offset, SplittableRandom random) throws IOException {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            if (type == Type.TRUNCATE_FILE) {
                long before = open.length();
                open.setLength(offset);
                return " had " + before + " bytes, and has " + open.length();
            }
            open.seek(offset);
            int before = open.read();
            open.seek(offset);
            open.write(before ^ (1 << random.nextInt(Byte.SIZE)));
            open.seek(offset);
            return ": byte %d was %02x, and is %02x".formatted(offset, before, open.read());
        }
    }

    private NoWitness nothingToDamage() {
        return new NoWitness("the server has written no data to " + disk + ". " + DiskFile.REMEDY);
    }
}
