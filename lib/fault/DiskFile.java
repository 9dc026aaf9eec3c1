package fault;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import kit.NoWitness;
import kit.SetupError;
import kit.Unchecked;

/** A file on a node's disk, beside the running server: what faults do to it and see of it. */
final class DiskFile {
    /** Within which a fault of a disk is seen. */
    static final Duration LIMIT = Duration.ofSeconds(30);
    /** The disk does not count this file as activity of a server. */
    private static final String PROBE = "casebook-probe";
    static final String REMEDY = "Keep its data in the node's own folder, and let clients write";
    /** The folder of all data of a case. */
    private static final Pattern DATA = Pattern.compile("casebook-\\w{1,3}-.*");

    private DiskFile() {}

    static byte[] read(Path file) {
        return Unchecked.orThrow(() -> Files.readAllBytes(file),
            e -> new SetupError("cannot read " + file + ": " + e, e));
    }

    static void write(Path file, byte[] bytes) {
        Unchecked.run(() -> {
            Files.createDirectories(file.getParent());
            Files.write(file, bytes);
        });
    }

    /** Makes a file of so many bytes, fsyncs and removes it. Returns why that did not work. */
    static Optional<IOException> triedIn(Path folder, int sizeBytes) {
        Path file = folder.resolve(PROBE);
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (var rest = ByteBuffer.allocate(sizeBytes); rest.hasRemaining(); ) channel.write(rest);
            channel.force(true);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        } finally {
            file.toFile().delete();
        }
    }

    /** A CRC names the content: a case may damage hundreds of large parts, and SHA-256 is slow in its JVM. */
    static String described(byte[] content) {
        var crc = new CRC32();
        crc.update(content);
        return "%d bytes with CRC-32 %08x".formatted(content.length, crc.getValue());
    }

    static String restored(Path file, byte[] good) {
        write(file, good);
        byte[] now = read(file);
        if (Arrays.equals(now, good)) return "has " + described(now) + " again";
        throw new NoWitness(shortName(file) + " was written back, but has " + described(now));
    }

    /** Its path below the folder that holds all data of the case, so that it begins with the node. */
    static String shortName(Path file) {
        for (int i = file.getNameCount() - 2; i >= 0; i--) if (DATA.matcher(file.getName(i).toString()).matches()) return file.subpath(i + 1, file.getNameCount()).toString();
        return file.toString();
    }
}
