package systems;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import kit.Header;
import kit.Options;
import kit.Repository;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedBinaryTest {
    @ParameterizedTest
    @CsvSource({"201, --etcd-binary, etcd", "201, --ferrium-binary, ferrium", "101, --chronik-binary, chronik"})
    void theBinaryOfAProductChoosesThatTarget(String number, String flag, String target) {
        Path file = Repository.find().caseFiles().stream()
                .filter(it -> it.getFileName().toString().startsWith(number))
                .findFirst()
                .orElseThrow();
        Header header = Header.of(file);
        assertThat(Options.parse(header, flag, "/bin/false").target(header), is(target));
    }
}
