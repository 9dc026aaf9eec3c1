package runner.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Repository;
import org.apache.commons.lang3.ArrayUtils;

/** A user's Maven project. Its local repository has this kit, and shares only the other libraries with the real one. */
record MavenProject(Path folder) implements AutoCloseable {
    private static final String PROPERTIES = """
        <properties>
          <maven.compiler.release>25</maven.compiler.release>
          <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        </properties>
        """;

    static MavenProject create(Path folder, List<String> dependencies) throws IOException {
        Path repository = folder.resolve("repository");
        MavenKit.install(Repository.find().root(), repository);
        for (Path group : Leftovers.entries(LocalRepository.ofUser())) {
            Path link = repository.resolve(group.getFileName());
            if (!Files.exists(link)) Files.createSymbolicLink(link, group);
        }
        Files.writeString(
                folder.resolve("pom.xml"),
                Pom.project("example", "shop", "1", PROPERTIES + Pom.dependencies(dependencies, Map.of())));
        return new MavenProject(folder);
    }

    /** Runs Maven, which has to succeed. The kit finds no checkout there. */
    void mvn(String... arguments) {
        String repository = "-Dmaven.repo.local=" + folder.resolve("repository");
        ProcessBuilder maven = ChildProcess.of(ArrayUtils.insert(0, arguments, "mvn", "-B", "-q", repository));
        Map<String, String> environment = maven.environment();
        environment.keySet().removeAll(List.of("CASEBOOK_HOME", "CASEBOOK_FOLDER", "GITHUB_STEP_SUMMARY"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        environment.merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
        ChildProcess.output(maven.directory(folder.toFile()), Map.of());
    }

    /** JUnit warns about each link that is left in a temporary folder. */
    @Override
    public void close() throws IOException {
        for (Path group : Leftovers.entries(folder.resolve("repository")))
            if (Files.isSymbolicLink(group)) Files.delete(group);
    }
}
