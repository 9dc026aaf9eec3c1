package runner.report;

import static runner.report.Timeline.seconds;

import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import kit.Result;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.Verdict;
import kit.cli.FailureText;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import runner.CaseOutcome;
import runner.RunResult;

/**
 * The run in the form that CI viewers read: a suite per case, a test per check. What concerns a case as a whole, such as a
 * broken set-up, is a test of its own named {@code NNN/case}. XFAIL counts as skipped, with what is known of it; WARN passes and says so.
 * Elements have those attributes only that Jenkins knows (junit-10.xsd of its xUnit plug-in), since it refuses a file for any other.
 */
final class JUnitXml {
    private static final String WHOLE = "/case";
    private final Document xml;

    private JUnitXml() throws ParserConfigurationException {
        xml = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
    }

    static void write(RunResult run, Path file) throws Exception {
        var report = new JUnitXml();
        report.run(run);
        Transformer printer = TransformerFactory.newDefaultInstance().newTransformer();
        printer.setOutputProperty(OutputKeys.INDENT, "yes");
        try (Writer out = Files.newBufferedWriter(file)) {
            printer.transform(new DOMSource(report.xml), new StreamResult(out));
        }
    }

    private void run(RunResult run) {
        Element suites = element(xml, "testsuites", "name", "casebook", "time", seconds(run.durationMs()));
        run.cases().forEach(o -> suite(suites, o, run.buildVersion().get()));
        run.notRun().forEach(name -> notRun(suites, name));
        count(suites, List.of("failure", "error"));
    }

    /** @param attributes names and values in turn */
    private Element element(Node parent, String name, String... attributes) {
        Element element = xml.createElement(name);
        for (int i = 0; i < attributes.length; i += 2)
            element.setAttribute(attributes[i], Shown.quote(attributes[i + 1]));
        return (Element) parent.appendChild(element);
    }

    /** Attributes count in the plural: failures, errors; skipped stays. */
    private static void count(Element suite, List<String> kinds) {
        suite.setAttribute("tests", "" + suite.getElementsByTagName("testcase").getLength());
        for (String kind : kinds) {
            String plural = kind.equals("skipped") ? kind : kind + "s";
            suite.setAttribute(plural, "" + suite.getElementsByTagName(kind).getLength());
        }
    }

    private void suite(Element suites, CaseOutcome o, String buildVersion) {
        Result r = o.result();
        Element suite = element(suites, "testsuite", "name", o.label(), "time", seconds(r.durationMs()),
            "file", "cases/" + o.file().file().getFileName(), "timestamp", r.startedAt());
        Element properties = element(suite, "properties");
        element(properties, "property", "name", "description", "value", r.description());
        element(properties, "property", "name", "target", "value", r.target());
        element(properties, "property", "name", "verdict", "value", o.verdict().name());
        element(properties, "property", "name", "seed", "value", "" + r.seed());
        element(properties, "property", "name", "again", "value", o.again());
        element(properties, "property", "name", "casebook", "value", buildVersion);
        Map<String, Long> durationsMs = durationsMs(r);
        long checkedMs = durationsMs.values().stream().mapToLong(Long::longValue).sum();
        whole(suite, o, Math.max(0, r.durationMs() - checkedMs));
        for (CheckResult check : r.checks()) check(test(suite, check.id(), durationsMs.get(check.id())), o, check);
        count(suite, List.of("failure", "error", "skipped"));
    }

    /** What a check took is the time since the one before it; what comes after the last one belongs to the case as a whole. */
    private static Map<String, Long> durationsMs(Result r) {
        Map<String, Long> found = new HashMap<>();
        long lastMs = 0;
        for (CheckResult check : r.checks().stream().sorted(Comparator.comparingLong(CheckResult::atMs)).toList()) {
            found.put(check.id(), check.atMs() - lastMs);
            lastMs = check.atMs();
        }
        return found;
    }

    /** @param name with the round, where it is not the first */
    private void notRun(Element suites, String name) {
        String file = "cases/" + name.replaceFirst(" .*", "") + ".java";
        Element suite = element(suites, "testsuite", "name", name, "file", file, "time", seconds(0));
        Element test = test(suite, name.replaceFirst("_.*", "") + WHOLE, 0);
        outcome(test, "skipped", "NOT-RUN", "not run: the run ended before it", "");
        count(suite, List.of("failure", "error", "skipped"));
    }

    private Element test(Element suite, String name, long ms) {
        return element(suite, "testcase", "classname", suite.getAttribute("name"), "name", name, "time", seconds(ms));
    }

    private void outcome(Element test, String kind, String type, String message, String text) {
        element(test, kind, "message", message, "type", type).setTextContent(Shown.clean(text));
    }

    /** What no check tells: how the case ended, or that checks of the ledger never ran. */
    private void whole(Element suite, CaseOutcome o, long restMs) {
        Verdict v = o.verdict();
        boolean passed = v.good() && v != Verdict.SKIP;
        boolean toldByCheck = passed ? v != Verdict.FLAKY && !o.result().checks().isEmpty()
            : v == Verdict.FAIL && !o.result().checksWith(Verdict.FAIL).isEmpty();
        if (toldByCheck) return;
        Element test = test(suite, o.file().id() + WHOLE, restMs);
        if (v == Verdict.FLAKY) element(test, "system-out").setTextContent(Shown.quote(flaky(o)));
        if (passed) return;
        String kind = v == Verdict.SKIP ? "skipped" : v == Verdict.FAIL ? "failure" : "error";
        String reason = o.result().reason() == null ? "" : o.result().reason();
        String text = v == Verdict.SKIP ? "" : reason + "\nagain    " + o.again();
        outcome(test, kind, v.name(), Shown.firstLine(reason), text);
    }

    private static String flaky(CaseOutcome o) {
        return o.earlier().stream().map(e -> "\n" + e.verdict() + " " + e.result().reason() + "\nagain    " + e.again())
            .collect(Collectors.joining("", "FLAKY: good at attempt " + (o.earlier().size() + 1), ""));
    }

    private void check(Element test, CaseOutcome o, CheckResult check) {
        Failure first = check.failures().isEmpty() ? new Failure("", List.of(), "", "") : check.failures().getFirst();
        String message = "expected " + first.expected() + ", got " + first.got();
        switch (check.verdict()) {
            case PASS -> { }
            case WARN -> element(test, "system-out").setTextContent(Shown.quote("WARN: " + message));
            case XFAIL -> outcome(test, "skipped", "XFAIL", "known to fail: " + message, "");
            default -> outcome(test, "failure", check.verdict().name(), message, check.id() + FailureText.count(check)
                + (first.step().isEmpty() ? "" : ", in step: " + first.step()) + "\n"
                + String.join("\n", FailureText.facts(first, word -> word, Shown::quote)) + "\nagain    " + o.again());
        }
    }
}
