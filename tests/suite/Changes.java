package suite;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Repository;
import kit.Unchecked;

/** The files that differ from a commit, including uncommitted and new ones. Where that is unknown, all files count. */
public final class Changes {
    private static final Changes ALL = new Changes(Optional.empty());

    private final Optional<List<String>> files;

    private Changes(Optional<List<String>> files) {
        this.files = files;
    }

    /** Since the commit in the variable {@code CHANGED_SINCE}. */
    public static Changes ofCheckout() {
        return since(Repository.find().root(), System.getenv().getOrDefault("CHANGED_SINCE", ""));
    }

    static Changes since(Path root, String commit) {
        if (commit.isBlank()) return ALL;
        return Unchecked.orElse(ALL, RuntimeException.class, () -> {
            var edited = git(root, "diff", "-z", "--name-only", "--no-renames", "--relative", commit, "--");
            var added = git(root, "ls-files", "-z", "--others", "--exclude-standard");
            return new Changes(Optional.of(Stream.concat(edited, added).toList()));
        });
    }

    private static Stream<String> git(Path root, String... arguments) {
        var command = Stream.concat(Stream.of("git", "-C", root.toString()), Stream.of(arguments));
        return Stream.of(ChildProcess.output(command.toList()).split("\0"));
    }

    /** Whether one of these files, or a file below one of these folders, has changed. */
    public boolean touch(String... paths) {
        return files.isEmpty()
                || files.get().stream()
                        .map(Path::of)
                        .anyMatch(file -> Stream.of(paths).anyMatch(file::startsWith));
    }
}
