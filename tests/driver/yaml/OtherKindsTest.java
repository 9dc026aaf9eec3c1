package driver.yaml;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import runner.WarmUserFolder;

/** The generated client of each kind runs a basic case, and passes a wrong answer on. */
@Tag("long")
class OtherKindsTest {
    @AutoClose
    private final WarmUserFolder user = WarmUserFolder.take();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        queue | 701 | nodes: 1       | .pop(0) | .pop()
        locks | 751 | nodes: 1       | holders.setdefault(name, client) | client
        log   | 110 | features: local-reads | append(request["record"]) | append(request["record"][:200])
        """)
    void aCaseIsGreenAndThenRed(String kind, String number, String key, String right, String wrong) throws IOException {
        user.copy("tests/driver/yaml", "memory.py");
        user.newDriver("own.yaml", "--lang", "python", "--" + kind);
        user.edit(
                "own.yaml",
                "./own --id {id} --data {data} --listen {client} --peers {peers}",
                "python3 ./memory.py {client.port} {peers}\npeer-ports: []\n" + key);
        user.edit("own.yaml", "{peer}", "{client}");
        user.run(number + " --driver own.yaml --min 1", 0);
        user.edit("memory.py", right, wrong);
        assertThat(user.run(number + " --driver own.yaml", 1), containsString("FAIL " + number + "/"));
    }
}
