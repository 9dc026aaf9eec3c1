package hunt;

import cluster.CrashMessage;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kit.Observation;
import org.apache.commons.lang3.StringUtils;

/** What tells findings apart: the check, and the anomaly or the server's own message. */
final class Signature {
    private static final String EXIT = "/cluster.no-node-ends-by-itself";

    private static final String KNOWN = ", known";
    private static final Pattern ANOMALY = Pattern.compile("(?:was not: )?([a-z -]+?) (?:of|on|in) ");
    private static final Pattern ERROR = Pattern.compile("([\\w-]+ failed: )(.*)");
    private static final Pattern CAUSE = Pattern.compile("(?m)^\\s*caused by (.+)");
    private static final Pattern CODE = Pattern.compile("exited with code (\\d+)");
    /** Times, ids, addresses and data folders differ between equal crashes. Source lines do not. */
    private static final Pattern VARIABLE =
            Pattern.compile("(\\w+\\.(?:rs|go|c|cc|cpp|h|java|py):\\d+)|(?<![\\w.])/[^\\s:'\"]+/|[\\w-]*\\d[\\w.:-]*");

    /** It differs between releases. */
    private static final Pattern SOURCE_LINE = Pattern.compile(":\\d+");

    private static final Pattern KEY_CHECK = Pattern.compile(
            "history\\.(is-linearizable|appends-apply-once|loses-no-update|versions-match-writes)|(replicas|range|revision|transaction)\\..*");
    private static final Pattern KEY_ANOMALY = Pattern.compile("(was not: )?(stale read|lost acknowledged write)");

    private static final int MAX_MESSAGE_CHARS = 160;
    private static final int FIRST_SIGNAL_CODE = 129;

    private Signature() {}

    static String title(Observation.Finding finding) {
        var anomaly = ANOMALY.matcher(finding.failure().got());
        Optional<String> detail =
                message(finding).or(() -> anomaly.lookingAt() ? Optional.of(anomaly.group(1)) : Optional.empty());
        return finding.check() + detail.map(it -> " (" + it + ")").orElse("") + (finding.known() ? KNOWN : "");
    }

    /** Whether it is the finding of this title, which may have entered the ledger since. */
    static boolean hasTitle(Observation.Finding finding, String title) {
        if (finding.known()) return title(finding).equals(title + KNOWN);
        return message(finding)
                .map(text -> title.equals(finding.check() + " (" + text + ")"))
                .orElseGet(() -> family(StringUtils.substringBefore(title, " ")).equals(family(finding.check())));
    }

    /** A shrunk script may fail another of the checks on keys than the hunt did. */
    private static String family(String check) {
        return KEY_CHECK.matcher(StringUtils.substringAfter(check, "/")).matches() ? KEY_CHECK.pattern() : check;
    }

    /** Whether a replay has reproduced a finding. */
    static boolean sameBug(Observation.Finding a, Observation.Finding b) {
        return symptom(a).equals(symptom(b));
    }

    /** One bug may show as several anomalies, and under several checks, depending on the key that it hits. */
    static String symptom(Observation.Finding finding) {
        String check = StringUtils.substringAfter(finding.check(), "/");
        String headline = StringUtils.substringBefore(finding.failure().got(), "\n");
        String symptom = message(finding)
                .map(text -> check + ": " + SOURCE_LINE.matcher(text).replaceAll(""))
                .orElseGet(() -> {
                    if (headline.contains(" in the recovered store")) return "wrong data after a crash";
                    return KEY_CHECK.matcher(check).matches()
                                    || KEY_ANOMALY.matcher(headline).lookingAt()
                            ? "inconsistent keys"
                            : check;
                });
        return symptom + (finding.known() ? KNOWN : "");
    }

    private static Optional<String> message(Observation.Finding finding) {
        String got = finding.failure().got();
        var code = CODE.matcher(got);
        if (finding.check().endsWith(EXIT) && code.find())
            return Optional.of("code " + code.group(1)
                    + exitMessage(finding, Integer.parseInt(code.group(1)))
                            .map(line -> ": " + normalized(line))
                            .orElse(""));
        if (finding.check().endsWith("/server.assertions-hold"))
            return Optional.ofNullable(StringUtils.substringBetween(got, " '", "' at "));
        if (finding.check().endsWith("/server.reports-no-bug"))
            return StringUtils.substringAfter(got, " logged: ")
                    .lines()
                    .findFirst()
                    .map(Signature::normalized);
        var error = ERROR.matcher(got);
        if (!error.lookingAt()) return Optional.empty();
        return Optional.of(normalized(error.group(1) + rootCause(finding).orElse(error.group(2))));
    }

    /** A library wraps different errors in one message, such as that it cannot start. */
    private static Optional<String> rootCause(Observation.Finding finding) {
        return CAUSE.matcher(finding.failure().counterexample())
                .results()
                .map(found -> found.group(1))
                .reduce((_, inner) -> inner);
    }

    /** The last line before a fatal signal says nothing about its cause. */
    private static Optional<String> exitMessage(Observation.Finding finding, int code) {
        List<String> lines = finding.failure()
                .counterexample()
                .lines()
                .skip(1)
                .map(line -> StringUtils.substringAfter(line, "| "))
                .filter(StringUtils::isNotBlank)
                .toList();
        int index = CrashMessage.indexIn(lines).orElse(code < FIRST_SIGNAL_CODE ? lines.size() - 1 : -1);
        return index < 0 ? Optional.empty() : Optional.of(lines.get(index));
    }

    private static String normalized(String line) {
        String stable = VARIABLE.matcher(line).replaceAll(found -> found.group(1) == null ? "#" : "$1");
        return StringUtils.abbreviate(StringUtils.normalizeSpace(stable), MAX_MESSAGE_CHARS);
    }
}
