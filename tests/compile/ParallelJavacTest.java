package compile;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.aMapWithSize;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import compile.ParallelJavac.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.Digests;
import kit.Leftovers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParallelJavacTest {
    private static final Result SUCCESS = new Result(0, "");

    @TempDir
    Path root;

    private final List<String> files = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void shardsWriteTheSameClassesAsOneCompiler(int shards) throws IOException {
        write("A", "sealed interface A permits B, C { int SIZE = C.SIZE + 1; }");
        write("B", "record B(C next) implements A {}");
        write("C", "enum C implements A { ONE {}; static final int SIZE = 2; }");
        assertThat(compile(1), is(SUCCESS));
        assertThat(compile(shards), is(SUCCESS));
        assertThat(classes(shards), aMapWithSize(4));
        assertThat(classes(shards), is(classes(1)));
    }

    @Test
    void validShardsNeedNoSerialPassAndWriteEachClassOnce() throws IOException {
        write("A", "class A { B next; }");
        write("B", "class B { A next; }");
        String log = compile(2, "-verbose").messages();
        assertThat(
                "compilers",
                log.lines().filter(line -> line.startsWith("[total ")).count(),
                is(2L));
        assertThat(
                "class files",
                log.lines().filter(line -> line.startsWith("[wrote ")).count(),
                is(2L));
    }

    @Test
    void anErrorThatSeveralShardsSeeIsReportedOnce() throws IOException {
        write("A", "class A { B next; }");
        write("B", "class B extends Missing {}");
        Result result = compile(2);
        assertThat(result.exitCode(), is(1));
        assertThat(result.messages(), containsString("Missing"));
        assertThat(result, is(compile(1)));
    }

    @Test
    void aClassWithoutAFileOfItsOwnIsFoundInAnotherShard() throws IOException {
        write("A", "class A { Auxiliary next; }");
        write("B", "class B {} class Auxiliary {}");
        assertThat(compile(2), is(SUCCESS));
        assertThat(classes(2), aMapWithSize(3));
    }

    private void write(String name, String text) throws IOException {
        files.add(Files.writeString(root.resolve(name + ".java"), text).toString());
    }

    private Result compile(int shards, String... options) {
        List<String> arguments = new ArrayList<>(files);
        arguments.addAll(List.of(options));
        arguments.addAll(List.of(
                "--source-path=" + root,
                "--class-path=" + root,
                "-d",
                output(shards).toString()));
        return ParallelJavac.compile(arguments, shards);
    }

    private Path output(int shards) {
        return root.resolve("classes-" + shards);
    }

    private Map<Path, String> classes(int shards) throws IOException {
        Map<Path, String> digests = new TreeMap<>();
        for (Path file : Leftovers.entries(output(shards))) {
            digests.put(file.getFileName(), Digests.sha256(Files.readAllBytes(file)));
        }
        return digests;
    }
}
