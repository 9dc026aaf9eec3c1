package deploy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kit.FileKinds;
import kit.Leftovers;
import kit.Unchecked;

/**
 * Build tools look for their project in the working directory. They get the one beside or above the case, while the
 * server still runs in the node's own folder.
 */
public record ProjectCommand(Path beside, Path nodeFolder) {
    private static final int CODE_DEPTH = 4;

    /** Empty if the command line can stay as it is. */
    public Optional<List<String>> adapt(List<String> line) {
        if (line.size() < 2) return Optional.empty();
        String tool = line.getFirst().replaceFirst(".*/", "");
        boolean runs = line.get(1).equals("run");
        if (runs && tool.equals("go"))
            return project("go.mod").map(_ -> withOptions(line, "-C", "" + beside, "-exec", "sh '" + launcher() + "'"));
        if (runs && tool.equals("cargo") && line.stream().noneMatch(word -> word.startsWith("--manifest-path")))
            return project("Cargo.toml")
                    .map(root -> withOptions(line, "--manifest-path", "" + root.resolve("Cargo.toml")));
        if (Set.of("npm", "npx", "pnpm", "yarn").contains(tool))
            project("package.json").ifPresent(this::linkCode);
        return Optional.empty();
    }

    private Optional<Path> project(String manifest) {
        return Stream.iterate(beside, Objects::nonNull, Path::getParent)
                .filter(folder -> Files.isRegularFile(folder.resolve(manifest)))
                .findFirst();
    }

    private static List<String> withOptions(List<String> line, String... options) {
        List<String> all = new ArrayList<>(line);
        all.addAll(2, List.of(options));
        return all;
    }

    private Path launcher() {
        return Unchecked.get(
                () -> Files.writeString(nodeFolder.resolve(".run-here"), "cd \"${0%/*}\" && exec \"$@\"\n"));
    }

    /** A package's scripts run where its package.json is. */
    private void linkCode(Path root) {
        for (Path file : Leftovers.entries(root)) {
            Path link = nodeFolder.resolve(file.getFileName());
            boolean code = Files.isDirectory(file) ? FileKinds.isCodeFolder(file, CODE_DEPTH) : FileKinds.isCode(file);
            if (code && !Files.exists(link)) Unchecked.run(() -> Files.createSymbolicLink(link, file));
        }
    }
}
