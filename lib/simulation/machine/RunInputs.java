package simulation.machine;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import kit.Unchecked;
import org.apache.commons.lang3.StringUtils;

/**
 * Everything from outside that a run depends on, apart from its command and seed.
 *
 * @param machine the CPU, the kernel and the resource limits
 * @param files the digest of each outer file that it has read or executed, by path
 */
public record RunInputs(SortedMap<String, String> machine, SortedMap<String, String> files) {
    private static final int BLOCK_BYTES = 1 << 18;

    /** Describes this machine, and these files as they are now. Missing files are left out. */
    static RunInputs of(Set<String> paths) {
        return of(paths, UnaryOperator.identity());
    }

    /** The operator gives the place at which a file can be read. */
    static RunInputs of(Set<String> paths, UnaryOperator<String> places) {
        SortedMap<String, String> files = new TreeMap<>();
        ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
        for (String path : paths) Unchecked.quietly(() -> files.put(path, digest(places.apply(path), block)));
        return new RunInputs(describeMachine(), files);
    }

    /** The same inputs as they are here and now, so that a replay can be judged before it runs. */
    public RunInputs current() {
        return of(files.keySet());
    }

    /** One line for each saved input that is different or missing in these. */
    public List<String> differences(RunInputs saved) {
        return Stream.concat(differences(saved.machine, machine), differences(saved.files, files))
                .toList();
    }

    private static Stream<String> differences(Map<String, String> saved, Map<String, String> now) {
        return saved.keySet().stream()
                .filter(name -> !saved.get(name).equals(now.get(name)))
                .map(name -> name + (now.containsKey(name) ? " has changed" : " is missing"));
    }

    private static SortedMap<String, String> describeMachine() {
        SortedMap<String, String> machine = new TreeMap<>();
        machine.put("the CPU", StringUtils.normalizeSpace(String.join("; ", Hardware.cpuModel())));
        machine.put("the kernel", Hardware.KERNEL_RELEASE);
        for (ResourceLimit limit : ResourceLimit.values()) machine.put("RLIMIT_" + limit, limit.describe());
        return machine;
    }

    /** Two checksums and the size detect accidental changes. SHA-256 would take seconds for a JDK under C1. */
    private static String digest(String path, ByteBuffer block) throws IOException {
        var first = new CRC32();
        var second = new CRC32C();
        try (var file = new FileInputStream(path).getChannel()) {
            while (file.read(block.clear()) >= 0) {
                first.update(block.flip());
                second.update(block.rewind());
            }
            return HexFormat.of().toHexDigits(first.getValue() << Integer.SIZE | second.getValue()) + "-" + file.size();
        }
    }
}
