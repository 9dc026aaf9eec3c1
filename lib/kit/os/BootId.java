package kit.os;

import com.google.common.base.Suppliers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import kit.TextFile;
import kit.Unchecked;

/** Gives programs a new boot id, by which some tell a power loss from a kill. */
public final class BootId {
    public static final String FILE_NAME = "boot_id";

    private static final Supplier<Optional<String>> OBSTACLE = Suppliers.memoize(() ->
            OperatingSystem.isLinux() ? new BindMount(file(), file()).unavailable() : Optional.of("it needs Linux"));

    private BootId() {}

    /** Only Linux has it. */
    public static Path file() {
        return OperatingSystem.here().kernelSettings().resolve("kernel/random").resolve(FILE_NAME);
    }

    /** The reason for which this machine cannot show another id. */
    public static Optional<String> unavailable() {
        return OBSTACLE.get();
    }

    /**
     * The line that runs a command after so many reboots. It is the command itself if there were none, or if another id
     * is {@link #unavailable}.
     *
     * @param scratch a file that this may replace
     */
    public static List<String> after(int reboots, List<String> command, Path scratch) {
        if (reboots == 0 || unavailable().isPresent()) return command;
        Unchecked.run("cannot write " + scratch, () -> {
            UUID id = UUID.nameUUIDFromBytes((TextFile.of(file()) + reboots).getBytes(StandardCharsets.UTF_8));
            Files.createDirectories(scratch.getParent());
            Files.deleteIfExists(scratch);
            Files.writeString(scratch, id + "\n");
            Files.setPosixFilePermissions(scratch, PosixFilePermissions.fromString("r--r--r--"));
        });
        return new BindMount(scratch.toAbsolutePath(), file()).around(command);
    }
}
