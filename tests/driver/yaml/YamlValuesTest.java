package driver.yaml;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlValuesTest {
    @TempDir
    private Path folder;

    private YamlServer read(String text) throws IOException {
        return YamlServer.read(Files.writeString(folder.resolve("own.yaml"), "client: c\n" + text));
    }

    private String drawn(String arguments) throws IOException {
        var server = (YamlCustom) read(
                "kind: custom\nmodel: m\noperations:\n  put: {writes: true, final: true, args: {" + arguments + "}}");
        return server.operations()
                .getFirst()
                .drawArguments(new SplittableRandom(1))
                .toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a: &x {range: [4, 4]}, b: *x | {"a":4,"b":4}
        a: &x b, *x : 1 | {"a":"b","b":1}
        a: 1, <<: [{a: 2, b: 2}, {b: 3, c: 3}], c: 4 | {"a":1,"b":2,"c":4}
        a: no, b: on, c: True, d: "true" | {"a":false,"b":true,"c":true,"d":"true"}
        a: "no", b: !!bool Yes, c: OFF, d: n | {"a":"no","b":true,"c":false,"d":"n"}
        a: 0b11, b: -0x1_0, c: 01.5, d: 1.0_1, e: 08 | {"a":3,"b":-16,"c":1.5,"d":1.01,"e":"08"}
        a: !!binary aGk=, b: !!timestamp 2020-01-01 | {"a":"aGk=","b":"2020-01-01"}
        a: 010, b: 12:30, c: 2020-01-01 | {"a":8,"b":"12:30","c":"2020-01-01"}
        a: 1.10, b: 1.0, c: 0.12345678901234567891 | {"a":1.10,"b":1.0,"c":0.12345678901234567891}
        a: 18446744073709551615, b: 0x10, c: 1_000 | {"a":18446744073709551615,"b":16,"c":1000}
        a: !!str 1, b: !!int "1", c: {one-of: [null]} | {"a":"1","b":1,"c":null}
        """)
    void argumentsReachTheClientWithTheirTypes(String yaml, String json) throws IOException {
        assertThat(drawn(yaml), is(json));
    }

    @Test
    void settingsAndCommandsKeepTheirText() throws IOException {
        DriverFile file = read("kind: log\nsettings: {mode: &all [null, ~, no, 1.10, 010]}\ncommand: *all").file;
        assertThat(file.settings.get("mode"), contains("null", "~", "no", "1.10", "010"));
        assertThat(file.command("command"), is(file.settings.get("mode")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        env: {A: *none} | line 3: A has the alias *none
        command: &loop [*loop] | has the alias *loop
        env: {A: !ENV HOME} | line 3: A has the unsupported tag !ENV
        command: ! grep x | unsupported tag !
        env: {A: !!int x} | does not fit its tag
        env: {<<: x} | expected keys
        env: {A: 1, A: 2} | A appears twice
        --- {kind: queue} | goes on after its end
        command: {data}/run | YAML needs quotes
        """)
    void whatWouldChangeAValueIsRefused(String yaml, String message) {
        assertThat(
                assertThrows(IOException.class, () -> read("kind: log\n" + yaml))
                        .getMessage(),
                containsString(message));
    }
}
