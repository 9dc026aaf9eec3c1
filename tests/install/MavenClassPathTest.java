package install;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import compile.Directives;
import compile.Jbang;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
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
        String pom = MavenKit.install(CHECKOUT.root(), folder).toString().replaceFirst("jar$", "pom");
        Path output = folder.resolve("class-path");
        String goal = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath";
        var maven =
                ChildProcess.run(ChildProcess.of("mvn", "-B", "-q", "-f", pom, goal, "-Dmdep.outputFile=" + output));
        assertThat(maven.text(), maven.exitCode(), is(0));

        Path kit = CHECKOUT.root().resolve("lib/Casebook.java");
        List<String> ofCheckout =
                names(new Jbang(CHECKOUT).jars(kit, Directives.of(kit).libraries()));
        List<String> ofMaven = names(ClassPath.paths(Files.readString(output)));
        assertThat(ofMaven, hasItem(startsWith("protobuf-java-")));
        assertThat(ofMaven.stream().filter(jar -> !ofCheckout.contains(jar)).toList(), is(empty()));
    }
}
