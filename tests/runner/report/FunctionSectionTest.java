package runner.report;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.text.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import probe.FunctionCoverage;

class FunctionSectionTest {
    @Test
    void namesStayTextAndAHuntWithoutProbesHasNoSection(@TempDir Path folder) throws IOException {
        assertThat(FunctionSection.of(folder), is(""));
        var part = new FunctionCoverage.Part("<store>", List.of("put"), List.of("Log.<init>", "get"));
        Files.writeString(folder.resolve("functions.json"), Json.line(new FunctionCoverage(List.of(part))));
        assertThat(FunctionSection.of(folder), containsString("&lt;store&gt;: 1 of 3 ran"));
        assertThat(FunctionSection.of(folder), containsString("Never ran</h4><pre>Log.&lt;init&gt;"));
    }
}
