package trace;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.StringUtils;

/** The files of a traced thread. It gives paths by which this JVM reaches them, whatever the thread's mounts are. */
public final class ThreadFiles {
    /** The folder in which a program lists its own descriptors. */
    public static final String OWN_DESCRIPTORS = "/proc/self/fd";

    /** AT_FDCWD, which stands in for the descriptor of a directory. */
    public static final int WORKING_DIRECTORY = -100;

    private static final int MAX_SYMLINKS = 40;
    /** The position and the flags come first in a descriptor's fdinfo. */
    private static final int DESCRIPTION_BYTES = 48;

    private static final int OCTAL = 8;
    private static final int OWNER_WRITE = 0200;

    private final String folder;
    private final String root;

    /** The state of an open file, which duplicated and inherited descriptors share. */
    public record Description(long position, int flags) {}

    /** A name that need not exist. It is {@code .} or {@code ..} only if the path ended so. */
    public record Location(String directory, String name) {
        public String path() {
            return directory + "/" + name;
        }
    }

    ThreadFiles(int thread) {
        folder = OperatingSystem.here().folder(thread).toString();
        root = folder + "/root";
    }

    /** False once the thread has ended, or if looking at it needs CAP_SYS_PTRACE. */
    public boolean isAccessible() {
        return NativeFiles.linkTarget(root).isPresent();
    }

    public String pathOf(int descriptor) {
        return descriptor == WORKING_DIRECTORY ? folder + "/cwd" : folder + "/fd/" + descriptor;
    }

    public String pathOf(MemoryMapping mapping) {
        return root + mapping.name();
    }

    public List<Integer> descriptors() {
        return Stream.ofNullable(new File(folder, "fd").list())
                .flatMap(Stream::of)
                .map(Integer::valueOf)
                .toList();
    }

    /** Empty if the descriptor is not open. */
    public Optional<Description> describe(int descriptor) {
        Optional<NativeFile> opened = NativeFiles.open(folder + "/fdinfo/" + descriptor);
        if (opened.isEmpty()) return Optional.empty();
        try (NativeFile file = opened.get()) {
            byte[] bytes = new byte[DESCRIPTION_BYTES];
            String[] words = StringUtils.split(new String(bytes, 0, file.read(0, bytes), StandardCharsets.US_ASCII));
            return Optional.of(new Description(Long.parseLong(words[1]), Integer.parseInt(words[3], OCTAL)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Resolves a path as the thread would. The kernel alone would resolve symbolic links in the mounts of this JVM. */
    public Location locate(int directory, String path, boolean followsLastLink) {
        return locate(root, directory, path, followsLastLink);
    }

    /** As {@link #locate}, for RESOLVE_IN_ROOT: absolute paths begin at the directory. It follows the last link. */
    public Location locateBelow(int directory, String path) {
        return locate(pathOf(directory), directory, path, true);
    }

    private Location locate(String top, int directory, String path, boolean followsLastLink) {
        String current = path.startsWith("/") ? top : pathOf(directory);
        Deque<String> names = new ArrayDeque<>(namesOf(path));
        int links = 0;
        while (!names.isEmpty()) {
            String name = names.removeFirst();
            if (name.equals("..") && current.equals(top)) continue;
            if ((name.equals("self") || name.equals("thread-self")) && current.equals(root + "/proc")) {
                current = folder;
                continue;
            }
            boolean follows = links < MAX_SYMLINKS && (followsLastLink || !names.isEmpty());
            Optional<String> target = follows ? NativeFiles.linkTarget(current + "/" + name) : Optional.empty();
            if (target.isPresent() && !current.equals(folder + "/fd")) { // an open file need not have a name
                links++;
                namesOf(target.get()).reversed().forEach(names::addFirst);
                if (target.get().startsWith("/")) current = top;
            } else if (names.isEmpty()) {
                return new Location(current, name);
            } else {
                current += "/" + name;
            }
        }
        return new Location(current, ".");
    }

    private static List<String> namesOf(String path) {
        return List.of(StringUtils.split(path, '/'));
    }

    /** None once the thread has ended. */
    public List<MemoryMapping> sharedMappings() {
        List<MemoryMapping> shared = new ArrayList<>();
        try (var maps = new FileInputStream(folder + "/maps")) {
            for (String line : new String(maps.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                boolean isShared = line.startsWith("s", line.indexOf(' ') + " rwx".length());
                if (isShared) shared.add(MemoryMapping.parse(line));
            }
            return shared;
        } catch (IOException _) {
            return List.of();
        }
    }

    /** Whether the descriptor from which a mapping was made did not allow writes. */
    public boolean isOfReadOnlyFile(MemoryMapping mapping) {
        return !mapping.isWritable()
                && NativeFiles.linkStatus("%s/map_files/%x-%x".formatted(folder, mapping.start(), mapping.end()))
                        .filter(link -> (link.permissions() & OWNER_WRITE) == 0)
                        .isPresent();
    }
}
