package runner;

import hunt.finding.SavedFinding;
import java.util.List;
import java.util.regex.Pattern;
import kit.Repository;
import kit.Symptom;
import kit.verdict.Blame;
import org.apache.commons.lang3.StringUtils;

/** The words with which the console and both reports begin a finding. */
public record FirstScreen(CaseOutcome outcome, SavedFinding finding) {
    private static final int MAX_TITLE_CHARS = 120;
    private static final Pattern MASKS = Pattern.compile("#([^\\p{L}()]*#)*");

    /** The failure's description, without the check's id. A stored title masks the numbers and paths that vary. */
    public String title() {
        String detail = StringUtils.substringAfter(finding.title(), " (");
        String plain = detail.isEmpty()
                ? finding.sighting().counterexample().split("[\\n;]", 2)[0]
                : MASKS.matcher(StringUtils.chop(detail)).replaceAll("…");
        Symptom symptom = finding.signature().symptom();
        if (!symptom.calls().isEmpty() && !symptom.calls().startsWith(symptom.anomaly()))
            plain = symptom.anomaly() + ": " + plain;
        if (check().equals(Blame.CRASHED) && plain.startsWith("code ")) plain = "a node exited with " + plain;
        return StringUtils.abbreviate(StringUtils.defaultIfBlank(plain, check()), "…", MAX_TITLE_CHARS);
    }

    public String check() {
        return StringUtils.substringAfter(finding.sighting().check(), "/");
    }

    public String expectation() {
        return "Expected: " + finding.sighting().expected() + ".";
    }

    /** The clauses that the check judges, each with its source. */
    public List<String> guarantees() {
        return Contract.clausesOf(
                        Contract.all(Repository.find()),
                        outcome.file(),
                        finding.sighting().check())
                .stream()
                .map(clause -> "%s (Clause %s of Casebook's contract; source: %s)"
                        .formatted(clause.promise(), clause.name(), withoutLocalLinks(clause.source())))
                .toList();
    }

    /** A link into the manual would lead nowhere from a report. */
    private static String withoutLocalLinks(String source) {
        return source.contains("](http") ? source : Contract.withoutLinks(source);
    }

    /** It works wherever the archive is. */
    public String replayCommand() {
        return "casebook replay " + finding.name() + ".zip";
    }
}
