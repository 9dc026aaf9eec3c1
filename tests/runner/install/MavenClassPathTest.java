package runner.install;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import compile.Jbang;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Repository;
import kit.os.ClassPath;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class MavenClassPathTest {
    private static final Repository CHECKOUT = Repository.find();

    private static List<String> names(List<Path> jars) {
        return jars.stream().map(jar -> jar.getFileName().toString()).toList();
    }

    @Test
    void mavenAddsNoLibraryToThoseOfACheckout(@TempDir Path folder) throws IOException {
        assumeTrue(OperatingSystem.onPath("mvn").isPresent(), "no mvn on the PATH");
        Path output = folder.resolve("class-path");
        try (var project = MavenProject.create(folder, List.of(Repository.COORDINATES + CHECKOUT.version()))) {
            // the wrapper has already fetched this plugin
            project.mvn(
                    "org.codehaus.mojo:exec-maven-plugin:3.5.0:exec",
                    "-Dexec.executable=echo",
                    "-Dexec.args=%classpath",
                    "-Dexec.outputFile=" + output);
        }

        Path kit = CHECKOUT.root().resolve("lib/Casebook.java");
        List<String> ofCheckout = names(new Jbang(CHECKOUT).jars(kit, CHECKOUT.libraries()));
        List<String> ofMaven = names(ClassPath.paths(Files.readString(output).strip())).stream()
                .filter(name -> name.endsWith(".jar") && !name.startsWith("casebook-"))
                .toList();
        assertThat(ofMaven, hasItem(startsWith("protobuf-java-")));
        assertThat(ofMaven.stream().filter(jar -> !ofCheckout.contains(jar)).toList(), is(empty()));
        assertThat(
                ofCheckout.stream().filter(jar -> !ofMaven.contains(jar)).toList(),
                everyItem(matchesPattern("(slf4j-nop|junit|opentest4j|apiguardian)-.*")));
    }
}
