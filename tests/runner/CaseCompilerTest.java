package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import compile.CaseCompiler;
import compile.CompileError;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import kit.Header;
import kit.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaseCompilerTest {
    @Test void compilesOnceUntilTheFileChanges() throws Exception {
        try (var synthetic = new SyntheticRepository().with("001_passes", "", "c.check(\"it.holds\", 1, is(1));")) {
            var repository = new Repository(synthetic.root);
            var compiler = new CaseCompiler(repository);
            Path first = compiler.build(header(repository)).classes();
            var madeAt = Files.readAttributes(first.resolve("C001.class"), java.nio.file.attribute.BasicFileAttributes.class).fileKey();
            assertThat(new CaseCompiler(repository).build(header(repository)).classes(), is(first));
            assertThat(Files.readAttributes(first.resolve("C001.class"), java.nio.file.attribute.BasicFileAttributes.class).fileKey(), is(madeAt));
            synthetic.with("001_passes", "", "c.check(\"it.holds\", 2, is(2));");
            assertThat(compiler.build(header(repository)).classes(), is(not(first)));
        }
    }

    @Test void anErrorNamesFileAndLineAndLeavesNoFolder() throws Exception {
        try (var synthetic = new SyntheticRepository().with("001_wrong", "", "int x = y;")) {
            var repository = new Repository(synthetic.root);
            var error = assertThrows(CompileError.class, () -> new CaseCompiler(repository).build(header(repository)));
            assertThat(error.getMessage(), allOf(containsString("001_wrong.java:"), containsString("cannot find symbol")));
            try (var list = Files.list(repository.cache().resolve("cases"))) {
                assertThat(list.toList(), is(empty()));
            }
        }
    }

    @Test void aScriptCompilesAlikeWithAByteOrderMarkAndNamesALineInLatin1(@TempDir Path root) throws Exception {
        var compiler = new CaseCompiler(new Repository(root));
        String text = "class Script {\n    String name = \"José\";\n}";
        List<Path> files = List.of(Files.writeString(root.resolve("Script.java"), text));
        List<Path> plain = compiler.compile(files, List.of());
        Files.writeString(files.getFirst(), text, StandardCharsets.UTF_16);
        assertThat(compiler.compile(files, List.of()), is(plain));
        Files.writeString(files.getFirst(), text, StandardCharsets.ISO_8859_1);
        var error = assertThrows(CompileError.class, () -> compiler.compile(files, List.of()));
        assertThat(error.whole(), containsString("Script.java: line 2 is not valid UTF-8"));
    }

    @Test void aLibraryThatWasBuiltAnewIsReadAnew(@TempDir Path root) throws Exception {
        var compiler = new CaseCompiler(new Repository(root));
        Path jar = root.resolve("client.jar");
        for (String name : List.of("Old", "New")) {
            Path library = Files.writeString(root.resolve(name + ".java"), "class " + name + " {}");
            String classes = compiler.compile(List.of(library), List.of()).getFirst().toString();
            java.util.spi.ToolProvider.findFirst("jar").orElseThrow()
                .run(System.out, System.err, "cf", jar.toString(), "-C", classes, ".");
            Path driver = Files.writeString(root.resolve("Driver.java"), "class Driver extends " + name + " {}");
            Path built = compiler.compile(List.of(driver), List.of(jar)).getFirst();
            assertThat(built.toFile().list(), arrayContaining("Driver.class"));
        }
    }

    @Test void theWholeErrorIsWhatJavacPrints() throws Exception {
        try (var synthetic = new SyntheticRepository().with("001_wrong", "", "int x = y; String s = 1;")) {
            var repository = new Repository(synthetic.root);
            var error = assertThrows(CompileError.class, () -> new CaseCompiler(repository).build(header(repository)));
            var printed = new ByteArrayOutputStream();
            ToolProvider.getSystemJavaCompiler().run(null, null, printed, "-proc:none", "-d", synthetic.root.toString(), "-cp", System.getProperty("java.class.path"), synthetic.root.resolve("cases/001_wrong.java").toString());
            assertThat(error.whole(), is(printed.toString(StandardCharsets.UTF_8).strip()));
            assertThat(error.whole(), containsString("int cannot be converted to String"));
        }
    }

    private static Header header(Repository repository) { return repository.headers().getFirst(); }
}
