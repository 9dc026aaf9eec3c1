package compile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Digests;
import kit.Repository;
import kit.Skipped;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.simulated.Preparation;

/**
 * Builds a Go module of {@code drivers/}, once for each version of its files and of {@code drivers/nodes}. Other
 * modules are not built, since their sources may lie anywhere, and a stale build would test the wrong code.
 */
public record GoProgram(Path root, Path module) implements Preparation {
    private static final String SOURCE_NAME = "go\\.(mod|sum)|[^.].*\\.go";

    /** Returns the executable for a word such as {@code drivers/NAME/go.mod}, and nothing for any other word. */
    public static Optional<Path> named(String word, Repository repository) {
        if (!word.matches("drivers/[\\w-]+/go\\.mod")) return Optional.empty();
        var program =
                new GoProgram(repository.root(), repository.root().resolve(word).getParent());
        return Optional.of(
                Path.of(Unchecked.get("cannot build " + word, program::result).getFirst()));
    }

    @Override
    public List<String> prepare() throws IOException {
        Path cache = Files.createDirectories(new Repository(root).cache().resolve("go"));
        Path name = module.getFileName();
        Path built = KeptFolder.of(cache.resolve(digestOfSources()), folder -> build(folder.resolve(name)));
        return List.of(built.resolve(name).toString());
    }

    private String digestOfSources() throws IOException {
        String listing = listSources(module) + listSources(module.resolveSibling("nodes"));
        return Digests.sha256OfText(listing);
    }

    private String listSources(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) return "";
        var listing = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted().toList())
                if (file.getFileName().toString().matches(SOURCE_NAME))
                    listing.append(root.relativize(file)).append(Digests.sha256(Files.readAllBytes(file)));
        }
        return listing.toString();
    }

    private void build(Path executable) {
        Path go = OperatingSystem.onPath("go")
                .orElseThrow(() -> new Skipped("building " + module + " needs Go: install it, or give --binary FILE"));
        ProcessBuilder build = ChildProcess.of(go.toString(), "build", "-buildvcs=false", "-o", executable.toString());
        ChildProcess.output(build.directory(module.toFile()), Map.of("CGO_ENABLED", "0", "GOWORK", "off"));
    }
}
