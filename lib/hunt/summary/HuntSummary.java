package hunt.summary;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.clusters.Findings;
import hunt.corpus.HuntMemory;
import hunt.coverage.Coverage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kit.Case;
import kit.text.Json;
import kit.text.ResultFile;
import probe.FunctionCoverage;

/** The closing lines of a hunt, and its files {@code hunt.json} and {@code functions.json}. */
public final class HuntSummary {
    private final Case c;
    private final Coverage coverage;
    private final Findings findings;
    private final HuntMemory memory;
    private final Supplier<FunctionCoverage> functions;
    private final Consumer<ObjectNode> furtherFigures;
    private ObjectNode figures;
    private boolean isPrinted;

    public HuntSummary(
            Case c,
            Coverage coverage,
            Findings findings,
            HuntMemory memory,
            Supplier<FunctionCoverage> functions,
            Consumer<ObjectNode> furtherFigures) {
        this.c = c;
        this.coverage = coverage;
        this.findings = findings;
        this.memory = memory;
        this.functions = functions;
        this.furtherFigures = furtherFigures;
    }

    /** Saves it, and prints it once. If a finding has ended the hunt, the figures go only to the log. */
    public synchronized void print(boolean endedByFinding) {
        save();
        if (isPrinted) return;
        isPrinted = true;
        // the coverage would push a finding off the screen, and the report has it
        Consumer<String> print = endedByFinding ? c.trail()::note : c::announce;
        for (var line : figures.path("summary").properties())
            print.accept(line.getKey() + ": " + line.getValue().asText());
        memory.summary().ifPresent(line -> print.accept("corpus: " + line));
        for (Findings.Group group : findings.all())
            if (group.count().get() > 1) c.announce(group.count() + " times: " + group.title());
    }

    /** The figures are those at the end of the rounds. Shrinking may add findings. */
    public synchronized void save() {
        if (!isPrinted) {
            saveFunctions();
            figures = coverage.json().put("cpuMs", findings.cpuMs());
            furtherFigures.accept(figures);
        }
        ObjectNode json = figures.deepCopy();
        findings.addTo(json);
        memory.addTo(json);
        ResultFile.keep(c.workspace().file("hunt.json"), json.toString().getBytes(UTF_8));
    }

    private void saveFunctions() {
        FunctionCoverage reached = functions.get();
        coverage.functionsRan(reached);
        if (!reached.packages().isEmpty())
            ResultFile.keep(
                    c.workspace().file("functions.json"), Json.line(reached).getBytes(UTF_8));
    }
}
