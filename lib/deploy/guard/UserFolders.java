package deploy.guard;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import kit.Unchecked;

/**
 * What a program must not change, as real paths.
 *
 * @param roots folders and files, none of which lies in another
 * @param writable Casebook's own folders within these
 */
record UserFolders(List<Path> roots, List<Path> writable) {
    /** Bound the search for links, which goes breadth first. */
    private static final int MAX_ENTRIES = 5000;

    private static final int MAX_ENTRIES_PER_FOLDER = 1000;
    private static final Set<String> UNSEARCHED = Set.of(".git", ".cache", "runs");
    private static final List<String> KERNEL_FOLDERS = List.of("/dev", "/proc", "/sys", "/run");

    /** The projects, their siblings, and the targets of their links. */
    static UserFolders of(List<Path> projects, List<Path> own) {
        List<Path> found = new ArrayList<>(
                real(projects).filter(project -> !isScratch(project)).toList());
        List<Path> parents = found.stream()
                .map(Path::getParent)
                .filter(parent -> !isShared(parent) && Mounts.below(parent).isEmpty())
                .toList();
        addLinkTargets(found);
        found.addAll(parents);
        List<Path> roots = found.stream()
                .distinct()
                .filter(path -> found.stream().noneMatch(other -> isBelow(path, other)))
                .toList();
        return new UserFolders(
                roots,
                real(own)
                        .filter(path -> roots.stream().anyMatch(root -> isBelow(path, root)))
                        .filter(path -> real(projects).noneMatch(project -> project.startsWith(path)))
                        .toList());
    }

    private static void addLinkTargets(List<Path> found) {
        Queue<Path> unvisited = new ArrayDeque<>(found);
        for (int seen = 0; seen < MAX_ENTRIES && !unvisited.isEmpty(); ) {
            for (Path entry : firstEntries(unvisited.remove())) {
                seen++;
                if (UNSEARCHED.contains(entry.getFileName().toString())) continue;
                if (Files.isDirectory(entry, NOFOLLOW_LINKS)) unvisited.add(entry);
                else if (Files.isSymbolicLink(entry))
                    real(entry)
                            .filter(target -> isAtRisk(target) && found.stream().noneMatch(target::startsWith))
                            .ifPresent(target -> {
                                found.add(target);
                                unvisited.add(target);
                            });
            }
        }
    }

    private static List<Path> firstEntries(Path folder) {
        return Unchecked.orElse(List.of(), () -> {
            try (Stream<Path> entries = Files.list(folder)) {
                return entries.limit(MAX_ENTRIES_PER_FOLDER).toList();
            }
        });
    }

    private static boolean isAtRisk(Path target) {
        return Files.isWritable(target)
                && (Files.isRegularFile(target) || Files.isDirectory(target))
                && !isShared(target)
                && KERNEL_FOLDERS.stream().noneMatch(target::startsWith);
    }

    /** Whether all programs rely on writing there. */
    private static boolean isShared(Path folder) {
        return isScratch(folder)
                || real(Path.of(System.getProperty("user.home")))
                        .filter(home -> home.startsWith(folder))
                        .isPresent();
    }

    /** Whether it is a temporary folder of the system, or holds one. */
    private static boolean isScratch(Path folder) {
        return real(Stream.of("/tmp", "/var/tmp", "/dev/shm").map(Path::of).toList())
                .anyMatch(temporary -> temporary.startsWith(folder));
    }

    private static boolean isBelow(Path path, Path folder) {
        return path.startsWith(folder) && !path.equals(folder);
    }

    private static Stream<Path> real(List<Path> paths) {
        return paths.stream().flatMap(path -> real(path).stream());
    }

    private static Optional<Path> real(Path path) {
        return Unchecked.orElse(Optional.empty(), () -> Optional.of(path.toRealPath()));
    }
}
