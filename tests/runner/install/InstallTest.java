package runner.install;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Leftovers;
import kit.PackedCollection;
import kit.Repository;
import kit.TextFile;
import kit.UsageError;
import kit.verdict.ClientLibrary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class InstallTest {
    private static final Repository CHECKOUT = Repository.find();

    @TempDir
    Path temp;

    private String typed(Path command, Path folder, String... words) throws Exception {
        var builder = new ProcessBuilder().directory(folder.toFile()).redirectErrorStream(true);
        builder.command().add(command.toString());
        builder.command().addAll(List.of(words));
        builder.environment().keySet().removeIf(name -> name.startsWith("CASEBOOK_"));
        Process started = builder.start();
        String said = new String(started.getInputStream().readAllBytes());
        return said + "exit " + started.waitFor();
    }

    @Test
    void theCommandRunsFromAnyFolderAndGoesWithoutATrace() throws Exception {
        var place = new Place(temp.resolve("it's here"));
        place.install(CHECKOUT.root());
        assertThat(place.tried(), is("casebook " + CHECKOUT.buildVersion()));
        Path folder = Files.createDirectories(temp.resolve("my work"));
        assertThat(
                typed(place.command(), folder, "new", "rimio", "first", "It answers."),
                containsString("001_first.java\nrun it: casebook 001_first.java\nexit 0"));
        assertThat(
                typed(place.command(), folder, "new", "service", "held"),
                containsString("held.java\nrun it: casebook held.java\nexit 0"));
        String listed = typed(place.command(), folder, "list", "001_first.java", "held.java", "001");
        assertThat(
                listed,
                allOf(
                        containsString("001_first  first"),
                        containsString("held"),
                        containsString("cluster_bootstrap"),
                        endsWith("exit 0")));
        assertThat(place.remove(CHECKOUT.root()), contains(place.collection(), place.command()));
        assertThat(place.prefix().resolve("bin").toFile().list(), is(emptyArray()));
        assertThat(place.prefix().resolve("share").toFile().list(), is(emptyArray()));
    }

    @Test
    void whatIsNotOursStays() throws IOException {
        var place = new Place(temp);
        Files.createDirectories(place.command().getParent());
        Files.writeString(place.command(), "#!/bin/sh\necho another\n");
        assertThat(
                assertThrows(UsageError.class, () -> place.install(CHECKOUT.root()))
                        .getMessage(),
                containsString("already exists and is another program"));
        assertThat(place.remove(CHECKOUT.root()), is(empty()));
        assertThat(Files.readString(place.command()), containsString("another"));
    }

    @Test
    void theKitInMavensRepositoryHoldsItsCollection() throws IOException {
        Path jar = MavenKit.install(CHECKOUT.root(), temp);
        assertThat(
                jar.toString(),
                endsWith("casebook/casebook/" + CHECKOUT.version() + "/casebook-" + CHECKOUT.version() + ".jar"));
        try (var inside = FileSystems.newFileSystem(jar)) {
            assertThat(
                    Files.exists(inside.getPath(PackedCollection.FOLDER, "cases/013_s3_gateway_basic.java")), is(true));
            for (Path file : Leftovers.tree(inside.getPath("/"))
                    .filter(Files::isRegularFile)
                    .toList())
                assertThat(file.toString(), TextFile.of(file).contains(CHECKOUT.root() + "/lib/"), is(false));
            assertThat(Files.exists(inside.getPath("META-INF/jbang-integration.list")), is(true));
        }
        assertThat(
                Files.readString(jar.resolveSibling(jar.getFileName().toString().replace(".jar", ".pom"))),
                allOf(containsString("okhttp"), not(containsString("slf4j-nop")), not(containsString("junit"))));
        try (var sources = FileSystems.newFileSystem(Path.of(jar.toString().replace(".jar", "-sources.jar")))) {
            assertThat(Files.exists(sources.getPath("kit/Case.java")), is(true));
        }
        Path core = temp.resolve("casebook/casebook-core", CHECKOUT.version());
        assertThat(Files.mismatch(jar, core.resolve("casebook-core-" + CHECKOUT.version() + ".jar")), is(-1L));
        Path foreign = Files.createDirectory(temp.resolve("casebook/my-cases"));
        MavenKit.removeFrom(temp);
        assertThat(Leftovers.entries(temp.resolve("casebook")), contains(foreign));
        Files.delete(foreign);
        MavenKit.removeFrom(temp);
        assertThat(Leftovers.entries(temp), is(empty()));
    }

    @Test
    void eachLibraryOutsideTheCoreHasAMessage() {
        var libraries = KitLibraries.of(CHECKOUT);
        Set<String> leftOut = CHECKOUT.libraries().stream()
                .filter(library ->
                        libraries.all().contains(library) && !libraries.core().contains(library))
                .map(library -> library.substring(0, library.lastIndexOf(':')))
                .collect(Collectors.toSet());
        Set<String> named = new HashSet<>();
        for (ClientLibrary library : ClientLibrary.values()) {
            assertThat(library + " is found by its marker classes", library.isPresent(), is(true));
            library.artifacts().forEach(artifact -> named.add(artifact.name()));
        }
        assertThat(named, is(leftOut));
    }

    @Test
    void theInstallerOfAnotherCheckoutIsRefused() throws IOException {
        Path script = Files.createFile(temp.resolve("install.java"));
        Place.requireSameCheckout(temp, script);
        assertThrows(UsageError.class, () -> Place.requireSameCheckout(CHECKOUT.root(), script));
    }

    @Test
    void anEditorGetsTheLibrariesOfTheCasesAndAnotherPomStays() throws IOException {
        var here = new Repository(CHECKOUT.root(), temp, List.of());
        EditorProject.write(here);
        Files.writeString(temp.resolve("MyStore.java"), "//DEPS io.nats:jnats:2.25.3\n");
        Path pom = EditorProject.write(here);
        assertThat(
                Files.readString(pom),
                allOf(
                        containsString(">jnats<"),
                        containsString(">casebook</artifactId><version>" + CHECKOUT.version())));
        Files.writeString(pom, "<project/>");
        assertThrows(UsageError.class, () -> EditorProject.write(here));
        assertThat(Files.readString(pom), is("<project/>"));
    }
}
