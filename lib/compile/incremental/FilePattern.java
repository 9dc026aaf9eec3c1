package compile.incremental;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.stream.Stream;

/** A file name or a glob in a JBang directive, relative to a folder. */
record FilePattern(Path folder, String pattern) {
    private String fixedPart() {
        return pattern.replaceFirst("[^/]*[*?].*", "");
    }

    boolean isGlob() {
        return !fixedPart().equals(pattern);
    }

    /** The file itself, or the deepest folder that holds all matches of a glob. */
    Path base() {
        return folder.resolve(fixedPart()).normalize();
    }

    /** A glob skips hidden files, such as an editor's {@code .#Name.java}. The directive is named in errors. */
    List<Path> files(String directive) {
        Path base = base();
        if (!isGlob()) {
            if (Files.isRegularFile(base)) return List.of(base);
            throw new BuildError("names //" + directive + " " + pattern + ", which is no file");
        }
        PathMatcher glob = base.getFileSystem()
                .getPathMatcher("glob:" + pattern.substring(fixedPart().length()));
        return below(base.toFile())
                .filter(file -> glob.matches(base.relativize(file)))
                .sorted()
                .toList();
    }

    /** Unlike {@link Files#walk}, it tolerates temporary files that vanish meanwhile. */
    private static Stream<Path> below(File file) {
        if (file.isFile()) return Stream.of(file.toPath());
        File[] entries = file.listFiles((_, name) -> !name.startsWith("."));
        return entries == null ? Stream.empty() : Stream.of(entries).flatMap(FilePattern::below);
    }
}
