package hunt.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.clusters.Findings;
import java.util.List;
import java.util.function.Consumer;
import kit.Case;
import kit.text.Json;
import kit.text.ResultFile;
import probe.FunctionCoverage;

/** The closing lines of a hunt, and its files {@code hunt.json} and {@code functions.json}. */
final class HuntSummary {
    private final Case c;
    private final HuntState hunt;
    private final List<Backend> backends;
    private ObjectNode figures;
    private boolean isPrinted;

    HuntSummary(HuntState hunt, List<Backend> backends) {
        c = hunt.c;
        this.hunt = hunt;
        this.backends = backends;
    }

    /** Saves it, and prints it once. If a finding has ended the hunt, the figures go only to the log. */
    synchronized void print() {
        save();
        if (isPrinted) return;
        isPrinted = true;
        // the coverage would push a finding off the screen, and the report has it
        Consumer<String> print = hunt.foundEnough() ? c.trail()::note : c::announce;
        for (var line : figures.path("summary").properties())
            print.accept(line.getKey() + ": " + line.getValue().asText());
        hunt.memory.summary().ifPresent(line -> print.accept("corpus: " + line));
        for (Findings.Group group : hunt.findings.all())
            if (group.count().get() > 1) c.announce(group.count() + " times: " + group.title());
    }

    /** The figures are those at the end of the rounds. Shrinking may add findings. */
    synchronized void save() {
        if (!isPrinted) {
            saveFunctions();
            figures = hunt.coverage.json().put("cpuMs", hunt.findings.cpuMs());
            backends.forEach(backend -> backend.addTo(figures));
        }
        ObjectNode json = figures.deepCopy();
        hunt.findings.addTo(json);
        hunt.memory.addTo(json);
        ResultFile.keep(c.workspace().file("hunt.json"), json.toString().getBytes(UTF_8));
    }

    private void saveFunctions() {
        FunctionCoverage reached = hunt.functions.get();
        hunt.coverage.functionsRan(reached);
        if (!reached.packages().isEmpty())
            ResultFile.keep(
                    c.workspace().file("functions.json"), Json.line(reached).getBytes(UTF_8));
    }
}
