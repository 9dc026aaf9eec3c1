package compile.incremental;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.Leftovers;
import kit.Repository;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Incremental builds of a copy of the kit, against clean ones. */
@Tag("nightly")
class KitEditsTest {
    private static final int SLICES = 23;

    private SampleProject project;

    @BeforeEach
    void copyKit(@TempDir Path root) throws IOException {
        project = new SampleProject(root, Repository.find().jbang());
        Path lib = Repository.find().root().resolve("lib");
        for (String file : Leftovers.below(lib)) project.write(file, Files.readString(lib.resolve(file)));
    }

    @Test
    void eachOfThirtyEditsGivesTheClassesOfACleanBuild() throws IOException {
        String pinned = Project.read(project.script)
                .directives()
                .words("DEPS")
                .filter(library -> library.startsWith("org.postgresql:"))
                .findFirst()
                .orElseThrow();
        var edits = new SeededEdits(
                project, 1, "runner/report/report.css", List.of(pinned, "org.postgresql:postgresql:42.7.3"));
        assertThat(edits.run(30, System.out::println), greaterThanOrEqualTo(20));
    }

    @Test
    void everyFileCompilesTheSameAgainstClassFilesAsInShards() throws IOException {
        Project kit = Project.read(project.script);
        var resolver = new JbangResolver(Repository.find().jbang(), project.cache);
        var javac = new ShardedJavac(kit.compilerOptions(), resolver.libraries(kit, List.of()));
        ShardedJavac.Result whole = javac.compile(kit.sources(), List.of(), 4);
        assertThat("shards, without the serial fallback", whole.shards(), is(4));
        List<CompiledClass> separate = new ArrayList<>();
        for (int slice = 0; slice < SLICES; slice++) {
            List<SourceFile> files = new ArrayList<>();
            for (int i = slice; i < kit.sources().size(); i += SLICES)
                files.add(kit.sources().get(i));
            separate.addAll(javac.compile(files, whole.classes(), 1).classes());
        }
        SampleProject.assertSameClasses(
                "slices", CompiledClass.byName(separate), CompiledClass.byName(whole.classes()));
    }
}
