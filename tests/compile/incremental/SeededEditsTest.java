package compile.incremental;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random edits of a small project. {@link KitEditsTest} makes them in the kit itself. */
class SeededEditsTest {
    @Test
    void eachOfThirtyEditsGivesTheClassesOfACleanBuild(@TempDir Path root) throws IOException {
        var project = new SampleProject(root);
        project.library("old", 1);
        project.library("new", 2);
        project.write("Casebook.java", SampleProject.HEADER + "//DEPS old\n//FILES note.txt\n");
        project.write("note.txt", "note");
        for (int i = 0; i < 8; i++) {
            String constant = i == 0 ? "library.Library.VERSION" : "C" + i / 2 + ".N";
            project.save("""
                C%d: public class C%<d {
                    public static final int N = %s;
                    public static int f(int n) { return C%d.f(n + N); }
                }\
                """.formatted(i, constant, i / 3));
            project.save("s%d/ThisSystem: class ThisSystem { int n = p.C%<d.f(p.C%<d.N); }".formatted(i));
        }
        int compiled = new SeededEdits(project, 1, "note.txt", List.of("old", "new")).run(30, _ -> {});
        assertThat(compiled, greaterThanOrEqualTo(25));
    }
}
