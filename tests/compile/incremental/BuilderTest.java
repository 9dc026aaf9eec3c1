package compile.incremental;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import compile.CaseCompiler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import kit.Leftovers;
import kit.Repository;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The inputs of a build other than declarations, and its cache. */
class BuilderTest {
    private SampleProject project;

    @BeforeEach
    void createProject(@TempDir Path root) throws IOException {
        project = new SampleProject(root);
        constant(1, "");
    }

    private void constant(int value, String more) throws IOException {
        project.save("A: public class A { public static final int N = " + value + "; " + more + " }");
    }

    private String error() {
        return assertThrows(BuildError.class, project::build).getMessage();
    }

    @Test
    void earlierSourcesNeedNoCompilation() throws IOException {
        Path first = project.build().jar();
        constant(2, "");
        project.build();
        constant(1, "");
        assertThat(project.build().jar(), is(first));
        assertThat(project.progress, is(empty()));
    }

    @Test
    void anEditWithTheSameSizeAndTimeCounts() throws IOException {
        Path file = project.lib.resolve("p/A.java");
        FileTime time = Files.getLastModifiedTime(file);
        project.build();
        constant(2, "");
        Files.setLastModifiedTime(file, time);
        assertThat(project.assertAgreesWithJavac("same size and time"), is(true));
    }

    @Test
    void resourcesAreAddedChangedAndRemoved() throws IOException {
        project.write("Casebook.java", "//FILES texts/=p/*.txt renamed=p/a.txt p/a.txt all/=p\n");
        project.write("p/a.txt", "old");
        project.build();
        project.write("p/a.txt", "new");
        Path added = project.write("p/b.txt", "added");
        for (String name : List.of("texts/a.txt", "renamed", "p/a.txt", "all/a.txt")) {
            assertThat(name, project.resource(name), is(Optional.of("new")));
        }
        assertThat(project.resource("texts/b.txt"), is(Optional.of("added")));
        Files.delete(added);
        assertThat(project.resource("texts/b.txt"), is(Optional.empty()));
        Files.delete(project.lib.resolve("p/a.txt"));
        assertThat(error(), containsString("//FILES p/a.txt"));
    }

    @Test
    void aChangedLibraryRecompilesItsUsers() throws IOException {
        project.save("U: class U { int n = library.Library.VERSION; }");
        int version = 0;
        for (String name : List.of("first", "second", "second")) {
            project.library(name, ++version);
            project.write("Casebook.java", SampleProject.HEADER + "//DEPS " + name + "\n");
            assertThat(project.assertAgreesWithJavac("version " + version), is(true));
            assertThat(project.build().classPath().getLast(), is(project.root.resolve(name + ".jar")));
        }
        assertThat("JBang is asked once for each", Files.readAllLines(project.root.resolve("jbang.log")), hasSize(2));
    }

    @Test
    void aChangedOptionRecompilesEverything() throws IOException {
        project.save("U: class U { java.util.List raw; }");
        project.build();
        project.write("Casebook.java", SampleProject.HEADER + "//JAVAC_OPTIONS -J-Xmx1g -Xlint:rawtypes -Werror\n");
        assertThat(error(), containsString("U.java:1: warning: [rawtypes]"));
    }

    @Test
    void testsFollowTheDeclarationsOfTheKitButNotItsBodies() throws IOException {
        Path tests = project.write("../tests.java", "//DEPS lib/Casebook.java\nclass tests { int n = p.A.N; }");
        project.build(tests);
        constant(1, "{ hashCode(); }");
        project.build(tests);
        assertThat(project.progress, contains(containsString("1 of 2 files for Casebook.jar")));
        constant(2, "");
        SampleProject.assertSameClasses(
                "a constant of the kit",
                Jars.classes(List.of(project.build(tests).jar())),
                project.javac(List.of(tests), project.build().classPath()).orElseThrow());
    }

    @Test
    void aCaseIsRecompiledForAConstantOfTheKitButNotForABody() throws IOException {
        Path file = project.write("../User.java", "class User { int n = p.A.N; }");
        Path first = classesOfCase(file);
        constant(1, "{ hashCode(); }");
        assertThat(classesOfCase(file), is(first));
        constant(2, "");
        assertThat(
                Files.readAllBytes(classesOfCase(file).resolve("User.class")),
                is(project.javac(List.of(file), project.build().classPath())
                        .orElseThrow()
                        .get("User")));
    }

    private Path classesOfCase(Path file) throws IOException {
        var compiler = new CaseCompiler(
                new Repository(project.root), project.build().jar().toString());
        return compiler.compile(List.of(file), List.of()).getFirst();
    }

    @Test
    void anErrorStaysUntilItIsFixed() throws IOException {
        project.save("U: class U { int n = A.N; }");
        project.build();
        project.save("A: class A {}");
        assertThat(error(), containsString("U.java:1: error: cannot find symbol"));
        project.save("Other: class Other {}");
        assertThat(error(), containsString("U.java:1: error: cannot find symbol"));
        constant(2, "");
        assertThat(project.assertAgreesWithJavac("fixed"), is(true));
    }

    @Test
    void aDamagedJarIsReplacedAndNoBaseForOthers() throws IOException {
        Path jar = project.build().jar();
        byte[] whole = Files.readAllBytes(jar);
        Files.write(jar, Arrays.copyOf(whole, whole.length / 2));
        assertThat(project.assertAgreesWithJavac("truncated"), is(true));
        whole[new String(whole, StandardCharsets.ISO_8859_1).indexOf("p/A.class") + 100] ^= 1;
        Files.write(jar, whole);
        project.save("Other: class Other {}");
        assertThat(project.assertAgreesWithJavac("a flipped bit"), is(true));
    }

    @Test
    void filesOfEditorsAreIgnoredAndAnotherEncodingIsNamed() throws IOException {
        project.write("p/.#A.java", "no Java");
        project.write("Casebook.java", SampleProject.HEADER.replace("\n", "\r\n"));
        assertThat(Jars.classes(List.of(project.build().jar())).keySet(), contains("p/A"));
        Files.writeString(project.lib.resolve("p/B.java"), "// é\n", StandardCharsets.ISO_8859_1);
        assertThat(error(), containsString("B.java is not valid UTF-8"));
        project.write("p/B.java", "\ufeffclass B {}");
        assertThat(error(), containsString("B.java has a byte-order mark"));
    }

    @Test
    void aDayOfEditsLeavesABoundedNumberOfBuildsAndThoseThatRun() throws Exception {
        var cache = new BuildCache(project.cache);
        Path running = cache.use("other", "running");
        Files.setLastModifiedTime(
                running.resolve(BuildCache.USED), FileTime.fromMillis(System.currentTimeMillis() - 9000));
        Process jvm = new ProcessBuilder("sh", "-c", "read line", running.toString()).start();
        for (int i = 0; i < 2 * BuildCache.MOST_KEPT; i++) cache.use("other", "build" + i);
        cache.prune();
        jvm.destroy();
        assertThat(Leftovers.entries(project.cache), hasSize(BuildCache.MOST_KEPT + 1));
        assertThat(Files.exists(running), is(true));
    }

    @Test
    void onlySurplusBuildsThatAreLongUnusedArePruned() throws IOException {
        var cache = new BuildCache(project.cache);
        for (int i = 0; i < BuildCache.ALWAYS_KEPT + 5; i++) cache.use("other", "build" + i);
        project.build();
        assertThat(Leftovers.entries(project.cache), hasSize(BuildCache.ALWAYS_KEPT + 6));
        var longAgo = FileTime.fromMillis(System.currentTimeMillis() - 2 * BuildCache.KEPT_AFTER_USE.toMillis());
        for (Path folder : Leftovers.entries(project.cache)) {
            Files.setLastModifiedTime(folder.resolve(BuildCache.USED), longAgo);
        }
        constant(2, "");
        assertThat(Files.exists(project.build().jar()), is(true));
        assertThat(Leftovers.entries(project.cache), hasSize(BuildCache.ALWAYS_KEPT));
    }
}
