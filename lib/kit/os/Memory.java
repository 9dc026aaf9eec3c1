package kit.os;

import java.nio.file.Path;
import java.util.List;
import kit.TextFile;

/** What a machine with Linux can give; where this process is in a container, or is limited otherwise, what that has left. */
record Memory(Path proc, Path controlGroups) {
    private static final String FREE = "MemAvailable:";

    /** MiB; {@link Long#MAX_VALUE} where nobody tells. */
    long leftMib() {
        long freeKib = number(proc.resolve("meminfo"), FREE, Long.MAX_VALUE);
        long left = freeKib == Long.MAX_VALUE ? freeKib : freeKib << 10;
        for (String line : TextFile.orEmpty(proc.resolve("self/cgroup")).lines().toList()) {
            String[] group = line.split(":", 3); // number, controllers, path: version 2 has the number 0 and names no controller
            if (group.length < 3) continue;
            if (group[1].isEmpty()) left = Math.min(left, leftIn(controlGroups, group[2], "memory.max", "memory.current", "inactive_file "));
            else if (List.of(group[1].split(",")).contains("memory")) left = Math.min(left, leftIn(controlGroups.resolve("memory"), group[2], "memory.limit_in_bytes", "memory.usage_in_bytes", "total_inactive_file "));
        }
        return left == Long.MAX_VALUE ? left : left >> 20;
    }

    /** A group has no more than each above it. Inside a container the path may be that of the host: then only what is mounted counts, the container's own group. */
    private static long leftIn(Path mount, String path, String limit, String used, String pages) {
        long left = Long.MAX_VALUE;
        for (Path folder = mount.resolve(path.substring(1)).normalize(); folder != null && folder.startsWith(mount); folder = folder.getParent()) {
            long most = number(folder.resolve(limit), "", Long.MAX_VALUE);
            if (most == Long.MAX_VALUE) continue;
            long taken = number(folder.resolve(used), "", 0) - number(folder.resolve("memory.stat"), pages, 0); // pages of files go when memory is wanted
            left = Math.min(left, Math.max(0, most - taken));
        }
        return left;
    }

    /** On the first line that begins so; "max", which is no limit, is no number. */
    private static long number(Path file, String begins, long otherwise) {
        return TextFile.orEmpty(file).lines().filter(line -> line.startsWith(begins))
            .map(line -> line.substring(begins.length()).replaceAll("\\D", ""))
            .filter(digits -> !digits.isEmpty() && digits.length() < 19)
            .map(Long::valueOf).findFirst().orElse(otherwise);
    }
}
