package deploy.guard;

import java.nio.file.Path;
import java.util.List;
import kit.TextFile;
import kit.Unchecked;
import kit.os.OperatingSystem;

/** This JVM's mount table. */
final class Mounts {
    private static final int POINT_FIELD = 4;

    record Mount(String id, Path point) {}

    private Mounts() {}

    static List<Mount> all() {
        return Unchecked.orElse(List.of(), () -> {
            Path process = OperatingSystem.here().folder(ProcessHandle.current().pid());
            return TextFile.lines(process.resolve("mountinfo")).stream()
                    .map(line -> line.split(" ", -1))
                    .map(fields -> new Mount(fields[0], Path.of(fields[POINT_FIELD].translateEscapes())))
                    .toList();
        });
    }

    /** Without a mount on the folder itself. */
    static List<Mount> below(Path folder) {
        return all().stream()
                .filter(mount -> mount.point.startsWith(folder) && !mount.point.equals(folder))
                .toList();
    }
}
