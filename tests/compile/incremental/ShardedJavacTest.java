package compile.incremental;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import compile.incremental.ShardedJavac.Result;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardedJavacTest {
    private static final Path FOLDER = Path.of("sources").toAbsolutePath();

    private final List<SourceFile> files = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void shardsWriteTheSameClassesAsOneCompiler(int shards) {
        add("A", "sealed interface A permits B, C { int SIZE = C.SIZE + 1; }");
        add("B", "record B(C next) implements A {}");
        add("C", "enum C implements A { ONE {}; static final int SIZE = 2; }");
        Result result = compileValid(shards);
        assertThat(result.classes(), hasSize(4));
        SampleProject.assertSameClasses(
                "shards",
                CompiledClass.byName(result.classes()),
                CompiledClass.byName(compileValid(1).classes()));
    }

    @Test
    void validShardsNeedNoSerialPassAndWriteEachClassOnce() {
        add("A", "/* package none; */ package some.where; class A { B next; }");
        add("B", "// a comment\npackage some.where; class B { A next; }");
        Result result = compileValid(2);
        assertThat(result.shards(), is(2));
        assertThat(result.classes(), hasSize(2));
    }

    @Test
    void anErrorThatSeveralShardsSeeIsReportedOnce() {
        add("A", "class A { B next; }");
        add("B", "class B extends Missing {}");
        Result result = compile(2);
        assertThat(result.succeeded(), is(false));
        assertThat(result.messages(), containsString("Missing"));
        assertThat(result, is(compile(1)));
    }

    @Test
    void aClassWithoutAFileOfItsOwnIsFoundInAnotherShard() {
        add("A", "class A { Auxiliary next; }");
        add("B", "class B {} class Auxiliary {}");
        assertThat(compileValid(2).classes(), hasSize(3));
    }

    private void add(String name, String text) {
        files.add(new SourceFile(FOLDER, FOLDER.resolve(name + ".java"), text));
    }

    private Result compileValid(int shards) {
        Result result = compile(shards);
        assertThat(result.messages(), is(""));
        assertThat(result.succeeded(), is(true));
        return result;
    }

    private Result compile(int shards) {
        return new ShardedJavac(List.of("-proc:none"), List.of()).compile(files, List.of(), shards);
    }
}
