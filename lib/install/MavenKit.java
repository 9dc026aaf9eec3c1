package install;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Repository;
import kit.SetupError;
import kit.TextFile;

/** The kit in the local Maven repository, from which a case anywhere takes it by {@code //DEPS}. Its jar knows where the collection is. */
final class MavenKit {
    private static final Pattern LOCAL = Pattern.compile("<localRepository>\\s*([^<]+?)\\s*</localRepository>");

    private MavenKit() {}

    /** Has JBang write jar and POM. Returns the jar. */
    static Path install(Path collection, Path maven) throws IOException {
        var repository = new Repository(collection);
        var export = ChildProcess.run(ChildProcess.of(
                        repository.jbang().toString(),
                        "export",
                        "mavenrepo",
                        "--force",
                        "-O",
                        Files.createDirectories(maven).toString(),
                        "lib/Casebook.java")
                .directory(collection.toFile()));
        Path jar = folder(maven).resolve(repository.version()).resolve("casebook-" + repository.version() + ".jar");
        if (export.exitCode() != 0 || !Files.exists(jar))
            throw new SetupError("JBang could not put the kit into " + maven + ":\n"
                    + export.text().strip());
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            Files.writeString(inside.getPath(Repository.HOME), collection.toString());
        }
        return jar;
    }

    static List<Path> remove() throws IOException {
        Path ours = folder(repository());
        return Files.exists(ours) && Leftovers.deleteTree(ours.getParent()) ? List.of(ours.getParent()) : List.of();
    }

    private static Path folder(Path maven) {
        return maven.resolve("casebook/casebook");
    }

    /** Where JBang and Maven look. */
    static Path repository() throws IOException {
        Path home = Path.of(System.getProperty("user.home"), ".m2");
        Path settings = home.resolve("settings.xml");
        Optional<String> given =
                Optional.ofNullable(System.getenv("JBANG_REPO")).filter(folder -> !folder.isBlank());
        if (given.isEmpty() && Files.exists(settings))
            given = LOCAL.matcher(TextFile.of(settings))
                    .results()
                    .map(m -> m.group(1).replace("${user.home}", System.getProperty("user.home")))
                    .findFirst();
        return given.map(Path::of).orElse(home.resolve("repository")).toAbsolutePath();
    }
}
