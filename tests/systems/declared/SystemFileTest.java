package systems.declared;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static systems.declared.SystemFolder.READ;
import static systems.declared.SystemFolder.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Repository;
import kit.text.Json;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import runner.UserFolder;

/** The mistakes that need no server, and the schema for editors. */
class SystemFileTest {
    private static final String START = "kind: system\nservices:\n  a: {command: server}\n";

    @TempDir
    private Path folder;

    private SystemFile read(String text) throws IOException {
        return new SystemFile(Files.writeString(folder.resolve("mine.yaml"), text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        `  b: {command: 'x {a.admin}'}`            | line 4: command has the unknown placeholder {a.admin}; known here: a.host
        `  b: {command: x, after: c}`              | line 4: after must name services
        `  b: {command: x, after: b}`              | line 4: after leads into a cycle
        `  b: {bundled: mysql}`                    | line 4: bundled must be one of [redis
        `  b: {comand: x}`                         | line 4: comand is an unknown key
        `  data: {command: x}`                     | {data} has two meanings
        check: {http: 'http://{a}/{value}'}        | line 4: check has the unknown placeholder {value}
        check: {http: '{a}/items'}                 | line 4: http must be a method and a URL
        check: {http: 'http://{a}', body: {x: {a}}} | needs quotes around its placeholder
        check: {run: x, body: y}                   | line 4: body goes only with http
        check: {run: x, expect: '('}               | line 4: expect is no regular expression
        check: {tcp: '{a}', send: x}               | line 4: check needs expect
        check: {run: x, each: a}                   | line 4: each needs {each}
        check: curl                                | line 4: check must be a request
        faults: {without: [powerloss]}             | line 4: without has the unknown fault 'powerloss'
        actions: {kill: {run: x}}                  | line 4: kill is no name for an action
        delete: {run: x}                           | line 4: delete must have {value}
        template: nowhere                          | line 4: template must be a folder
        """)
    void aMistakeNamesItsLine(String line, String message) {
        var error = assertThrows(IOException.class, () -> read(START + line + "\n" + WRITE + READ));
        assertThat(error.getMessage(), containsString(message));
    }

    @Test
    void eachExampleIsValidAndListed() throws IOException {
        Path docs = Repository.find().root().resolve("docs");
        List<String> listed = Pattern.compile("examples/systems/[\\w-]+\\.yaml")
                .matcher(Files.readString(docs.resolve("results/campaign.md")))
                .results()
                .map(MatchResult::group)
                .toList();
        for (String example : listed) assertThat(example, new SystemFile(docs.resolve(example)).values.isPresent());
        String[] files = Leftovers.entries(docs.resolve("examples/systems")).stream()
                .map(file -> docs.relativize(file).toString())
                .filter(name -> name.endsWith(".yaml"))
                .toArray(String[]::new);
        assertThat(listed, containsInAnyOrder(files));
    }

    @Test
    void theBundledKafkaExcludesFixedPorts() {
        String services = START + "  b: {bundled: kafka}\n  c: {command: x, ports: {client: 80}}\n";
        var error = assertThrows(IOException.class, () -> read(services + WRITE + READ));
        assertThat(error.getMessage(), containsString("line 5: ports cannot fix a number"));
    }

    @Test
    void clockStepsAreOnUnlessTheSystemOrAServiceExcludesThem() throws IOException {
        String other = "  b: {command: x, faults: {with: [clock-step]}}\n";
        assertThat(stepsClocks(read(START + WRITE + READ)), contains(true));
        assertThat(
                stepsClocks(read(START + other + WRITE + READ + "faults: {without: [clock-step]}")),
                contains(false, true));
    }

    private static List<Boolean> stepsClocks(SystemFile file) {
        return file.services.stream()
                .map(it -> it.faultModel(file.faultModel).includes("clock-step", false))
                .toList();
    }

    @Test
    void theGeneratedFileAndTheExamplesOfTheManualAreValid() throws IOException {
        new UserFolder(folder).newDriver("new.yaml", "--system");
        assertThat(new SystemFile(folder.resolve("new.yaml")).values.isPresent(), is(true));
        String guide = Files.readString(Repository.find().root().resolve("docs/application.md"));
        for (String example : StringUtils.substringsBetween(guide, "```yaml\n", "```"))
            assertThat(read(example).values.isPresent(), is(true));
    }

    @Test
    void theSchemaHasTheKeysOfTheParser() throws IOException {
        JsonNode schema = Json.MAPPER.readTree(Repository.find()
                .root()
                .resolve("lib/runner/system.schema.json")
                .toFile());
        assertThat(keysAt(schema, ""), is(Set.copyOf(SystemFile.KEYS)));
        assertThat(keysAt(schema, "/properties/faults"), is(Set.copyOf(SystemFile.FAULT_KEYS)));
        assertThat(keysAt(schema, "/definitions/service"), is(Set.copyOf(ServiceEntry.KEYS)));
        var ofRequests =
                Stream.of(RequestReader.KEYS, ValueRequests.WRITE_KEYS, ValueRequests.READ_KEYS, List.of("save"));
        assertThat(
                keysAt(schema, "/definitions/request"),
                is(ofRequests.flatMap(List::stream).collect(Collectors.toSet())));
    }

    private static Set<String> keysAt(JsonNode schema, String pointer) {
        return ImmutableSet.copyOf(schema.at(pointer + "/properties").fieldNames());
    }

    @Test
    void anyChangedCharacterOfAValueIsNoticed() {
        var format = new ValueFormat(1);
        String value = format.valueOf(17);
        assertThat(format.scan("[\"" + value + value + "\"]").numbers(), contains(17, 17));
        assertThat(format.scan("[\"" + value + value + "\"]").damaged(), is(empty()));
        for (int i = 0; i < value.length(); i++) {
            String changed = value.substring(0, i) + (value.charAt(i) == '1' ? '2' : '1') + value.substring(i + 1);
            assertThat(changed, format.scan(changed).damaged(), contains(changed));
        }
    }
}
