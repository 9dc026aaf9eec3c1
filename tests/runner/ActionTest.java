package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kit.ChildProcess;
import kit.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of the GitHub action. */
class ActionTest {
    private static JsonNode step(String name) throws IOException {
        JsonNode action = new YAMLMapper()
                .readTree(Files.readString(Repository.find().root().resolve("action.yml")));
        for (JsonNode step : action.at("/runs/steps"))
            if (step.path("uses").asText().startsWith(name)
                    || step.path("id").asText().equals(name)) return step;
        throw new AssertionError("no step " + name);
    }

    @Test
    void theJobKeepsItsJdkAndMavenSettings() throws IOException {
        assertThat(step("actions/setup-java").at("/with/set-default").asText(), is("false"));
        assertThat(step("actions/setup-java").at("/with/overwrite-settings").asText(), is("false"));
    }

    @Test
    void theCacheHoldsOnlyARepositoryThatCasebookHasFilled() throws IOException {
        String repository = step("fetch").at("/env/JBANG_REPO").asText();
        assertThat(repository, startsWith("${{ runner.temp }}/"));
        assertThat(step("actions/cache/save").at("/with/path").asText(), is(repository));
        assertThat(step("fetch").path("run").asText(), endsWith("--version"));
    }

    @Test
    void noDataIsUploadedNotEvenInAnArchive() throws IOException {
        assertThat(
                step("actions/upload-artifact")
                        .at("/with/path")
                        .asText()
                        .lines()
                        .toList(),
                hasItems("!runs/**/data", "!runs/**/finding*.zip"));
    }

    @Test
    void aKilledRunIsUploadedAndThatOfAnotherToolIsNot(@TempDir Path job) throws IOException {
        Files.createFile(Files.createDirectories(job.resolve("runs/killed")).resolve(".casebook-run"));
        Files.createFile(Files.createDirectories(job.resolve("runs/other")).resolve("report.html"));
        ChildProcess.output(
                ChildProcess.of("bash", "-ec", step("foreign").path("run").asText())
                        .directory(job.toFile()),
                Map.of("GITHUB_OUTPUT", "output"));
        assertThat(Files.readAllLines(job.resolve("output")), contains("excluded<<END", "!runs/other", "END"));
    }
}
