package runner.install;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.Digests;
import kit.Leftovers;
import kit.PackedCollection;
import kit.Repository;
import kit.TestedSystems;
import kit.Unchecked;
import kit.text.ResultFile;

/** The kit in the local Maven repository, for {@code //DEPS}, Maven and Gradle. Its jar holds the collection. */
final class MavenKit {
    private static final String GROUP = "casebook";
    private static final String FULL = "casebook";

    /** The same jar, without the client libraries in its POM. */
    private static final String CORE = "casebook-core";

    /** The POM lists indirect libraries as direct ones, which loses the exclusions in the POMs between them. */
    private static final Map<String, String> EXCLUSIONS = Map.of(
            "io.grpc:grpc-protobuf-lite",
            "com.google.protobuf:protobuf-javalite",
            "io.netty:netty-codec-protobuf",
            "com.google.protobuf.nano:protobuf-javanano",
            "io.netty:netty-codec-marshalling",
            "org.jboss.marshalling:jboss-marshalling",
            "org.signal:embedded-redis",
            "commons-io:commons-io");

    private MavenKit() {}

    /** Writes the jar, sources and POM of each artifact, with the classes of the running kit. Returns the full one's jar. */
    static Path install(Path collection, Path maven) throws IOException {
        var repository = new Repository(collection);
        var libraries = KitLibraries.of(repository);
        var full = new Artifact(FULL, repository.version(), libraries.all());
        List<Artifact> artifacts = List.of(full, new Artifact(CORE, repository.version(), libraries.core()));

        Path scratch = Files.createTempDirectory("casebook-maven-");
        try {
            Path jar = Files.write(scratch.resolve("kit.jar"), Files.readAllBytes(TestedSystems.kit()));
            pack(collection, jar);
            Path sources = scratch.resolve("sources.jar");
            writeSources(collection.resolve("lib"), sources);
            for (Artifact artifact : artifacts) {
                ResultFile.replace(artifact.file(maven, ".jar"), Files.readAllBytes(jar));
                ResultFile.replace(artifact.file(maven, "-sources.jar"), Files.readAllBytes(sources));
                Files.writeString(artifact.file(maven, ".pom"), pom(artifact));
            }
        } finally {
            Leftovers.deleteTree(scratch);
        }
        return full.file(maven, ".jar");
    }

    private record Artifact(String name, String version, List<String> libraries) {
        Path file(Path maven, String suffix) {
            return maven.resolve(GROUP, name, version, name + "-" + version + suffix);
        }
    }

    private static String pom(Artifact artifact) {
        return Pom.project(
                GROUP, artifact.name(), artifact.version(), """
                    <name>Casebook</name>
                    <description>Fault injection and consistency checks for clusters of real server processes.</description>
                    <licenses>
                      <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0</url></license>
                    </licenses>
                    """ + Pom.dependencies(artifact.libraries(), EXCLUSIONS));
    }

    private static void pack(Path collection, Path jar) throws IOException {
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            Files.deleteIfExists(inside.getPath("META-INF/maven/casebook/pom.xml"));
            Path folder = inside.getPath(PackedCollection.FOLDER);
            new Collection(collection).copyTo(folder);
            var hashes = new StringBuilder();
            for (Path file :
                    Leftovers.tree(folder).filter(Files::isRegularFile).sorted().toList())
                hashes.append(file).append(Digests.sha256(Files.readAllBytes(file)));
            Files.writeString(
                    inside.getPath(PackedCollection.ID),
                    Digests.sha256OfText(hashes.toString()).substring(0, 16));
        }
    }

    private static void writeSources(Path lib, Path jar) throws IOException {
        try (FileSystem inside = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            for (Path source : Leftovers.tree(lib).filter(Repository::isSource).toList()) {
                Path copy = inside.getPath("/" + lib.relativize(source));
                Files.createDirectories(copy.getParent());
                Files.copy(source, copy);
            }
        }
    }

    static List<Path> remove() throws IOException {
        Leftovers.deleteTree(PackedCollection.cache());
        return removeFrom(LocalRepository.ofUser());
    }

    static List<Path> removeFrom(Path maven) {
        Path group = maven.resolve(GROUP);
        List<Path> gone = Stream.of(FULL, CORE)
                .map(group::resolve)
                .filter(artifact -> Files.exists(artifact) && Leftovers.deleteTree(artifact))
                .toList();
        Unchecked.quietly(() -> Files.delete(group)); // unless it has other artifacts
        return gone;
    }
}
