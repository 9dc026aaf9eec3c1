package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import compile.JavaDrivers;
import compile.Javac;
import compile.Source;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import kit.os.ClassPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java's {@code assert} in code that Casebook compiles, in a JVM without {@code -ea}. */
class AssertStatementsTest {
    /** Returns the places whose assertion has run. Its initializer branches, and so has stack maps. */
    private static final String PLACES = """
        import java.util.*;
        public class Places implements java.util.concurrent.Callable<List<String>> {
            static final List<String> SEEN = new ArrayList<>();
            static final Shape SHAPE = SEEN.isEmpty() ? new Point() : Kind.ONE;
            static { assert SEEN.add("initializer"); }
            interface Shape { default void look() { assert SEEN.add("interface"); } }
            record Point() implements Shape { Point { assert SEEN.add("record"); } }
            enum Kind implements Shape { ONE; Kind() { assert SEEN.add("enum"); } }
            public List<String> call() {
                Kind.ONE.look();
                Runnable lambda = () -> { assert SEEN.add("lambda"); };
                lambda.run();
                return SEEN;
            }
        }
        """;

    @TempDir
    private Path folder;

    private static Object call(List<Path> classes) throws Exception {
        try (URLClassLoader loader = ClassPath.loader(classes, AssertStatementsTest.class.getClassLoader())) {
            return ((Callable<?>) loader.loadClass("Places").getConstructor().newInstance()).call();
        }
    }

    private Path places() throws IOException {
        return Files.writeString(folder.resolve("Places.java"), PLACES);
    }

    @Test
    void theyRunInEachPartOfADriver() throws Exception {
        assertThat(
                call(JavaDrivers.compile(places(), Repository.find())),
                is(List.of("record", "initializer", "enum", "interface", "lambda")));
    }

    @Test
    void thoseOfALibraryOrAServerStayDisabled() throws Exception {
        assertThat(
                call(List.of(Javac.SHARED.compile(Source.all(List.of(places())), ClassPath.OWN, folder))),
                is(List.of()));
    }

    @Test
    void aFalseOneFailsACaseBeforeAnyServerHasServed() {
        Result result = TestCase.run(folder, _ -> {
            throw new AssertionError("one value is missing");
        });
        assertThat(result.verdict(), is(Verdict.FAIL));
        assertThat(result.reason(), startsWith("stopped: java.lang.AssertionError: one value is missing at "));
    }
}
