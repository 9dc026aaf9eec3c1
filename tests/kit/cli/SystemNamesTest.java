package kit.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.List;
import kit.Header;
import kit.TestedSystems;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemNamesTest {
    @ParameterizedTest
    @CsvSource({"key-value,ferrium", "log,kafka", "object-store,rimio", "pipeline,fetchbox", "queue,queue"})
    void bothSpellingsNameTheSameSystem(String documented, String released) {
        for (String name : List.of(documented, released)) {
            var lines = List.of("//DESCRIPTION d", "//MAIN X", "//DEPS ../lib/Casebook.java", "//SYSTEM " + name);
            assertThat(Header.parse(Path.of("cases/999_test.java"), lines).system(), is(released));
            assertThat(TestedSystems.called(name).name(), is(released));
        }
        assertThat(SystemNames.documented(released), is(documented));
    }
}
