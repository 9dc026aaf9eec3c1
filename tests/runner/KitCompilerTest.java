package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import compile.CompileError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An edit of the kit is compiled alone only while other classes see no difference. */
class KitCompilerTest {
    @TempDir
    private Path lib;

    private Set<Path> saved(String name, String members) throws IOException {
        return Set.of(Files.writeString(lib.resolve(name + ".java"), "package p; class " + name + "{" + members + "}"));
    }

    @Test
    void onlyChangedDeclarationsReachOtherFiles() throws IOException {
        var kit = new KitCompiler(lib);
        saved("User", "int n = Used.N;");
        assertThat("a new class", kit.compile(saved("Used", "static final int N = 1; class In {}")), is(true));
        assertThat(kit.compile(saved("Used", "static final int N = 1; class In { private int own; }")), is(false));
        assertThat("a constant", kit.compile(saved("Used", "static final int N = 2; class In {}")), is(true));
        Set<Path> without = saved("Used", "");
        assertThat(assertThrows(CompileError.class, () -> kit.compile(without)).getMessage(), containsString("User"));
    }
}
