package kit.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.Result;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.Verdict;
import kit.text.SecretWords;
import kit.text.Secrets;

/** A failed result as lines for a person: the first wrong answer with what was asked, expected and got, what followed from it in a line each. */
public final class FailureText {
    private static final int FOLDED_CHARS = 200;
    private static final int FOLDED_SHOWN = 12;

    private FailureText() {}

    /** @param again the command that runs just this case again with the same seed and target */
    public static List<String> of(Result result, String again, Ink ink) {
        List<String> lines = new ArrayList<>();
        List<CheckResult> failed = result.telling(Verdict.FAIL);
        failed.stream().limit(1).forEach(check -> whole(check, ink, t -> t.replace("\n", "\n    "))
            .forEach(l -> lines.add("    " + l)));
        failed.stream().skip(1).limit(FOLDED_SHOWN).forEach(check -> lines.add("    " + ink.red("then") + " " + folded(check)));
        if (failed.size() > 1 + FOLDED_SHOWN) lines.add("    " + ink.red("then") + " " + (failed.size() - 1 - FOLDED_SHOWN) + " more, all of them in report.html and result.json");
        if (failed.isEmpty()) result.telling(Verdict.INCONCLUSIVE).stream().flatMap(check -> check.failures().stream()).limit(1)
            .forEach(f -> facts(f, ink::dim, t -> t.replace("\n", "\n    ")).forEach(l -> lines.add("      " + l)));
        for (CheckResult check : result.checksWith(Verdict.WARN))
            lines.add("    " + ink.yellow("WARN") + " " + check.id() + ": expected " + check.failures().getFirst().expected() + ", got " + check.failures().getFirst().got());
        if (!result.verdict().good()) lines.add("    " + ink.dim("again") + "    " + again);
        return lines;
    }

    /**
     * The command line of one case, by which it {@link CommandText#aCase starts}; {@code flags} are those of the run.
     * A variable stands for each secret, and the shell names it if it is not set.
     */
    public static String again(String start, long seed, List<String> flags) {
        UnaryOperator<String> variable = name -> "\"${" + name + ":?}\"";
        StringBuilder line = new StringBuilder(start.contains("'") ? start
            : SecretWords.of(List.of(start)).withVariables(part -> part, variable, "").getFirst());
        if (seed != 0) line.append(" --seed ").append(seed);
        List<String> anywhere = flags.stream().filter(flag -> !flag.equals("--pause-on-failure")).toList();
        for (String flag : SecretWords.of(anywhere).withVariables(CommandText::quoted, variable, ""))
            line.append(' ').append(flag);
        return Secrets.mask(line.toString());
    }

    /** A failed check in one line, for those that another one explains. */
    public static String folded(CheckResult check) {
        String line = check.id() + check.failures().stream().findFirst().map(f -> ": expected " + f.expected() + ", got " + f.got()).orElse("");
        String flat = line.replaceAll("\\s+", " ");
        return flat.length() > FOLDED_CHARS ? flat.substring(0, FOLDED_CHARS) + "…" : flat;
    }

    /** The share of failed evaluations, such as " (3 of 40)"; empty for a check that was evaluated once. */
    public static String count(CheckResult check) {
        return check.evaluations() > 1 ? " (" + check.failed() + " of " + check.evaluations() + ")" : "";
    }

    /** A failed check with the facts of its first failure. */
    public static List<String> whole(CheckResult check, Ink ink, UnaryOperator<String> text) {
        var facts = check.failures().stream().limit(1).flatMap(f -> facts(f, ink::dim, text).stream());
        String head = ink.red("FAIL") + " " + check.id() + count(check);
        return Stream.concat(Stream.of(head), facts.map(line -> "  " + line)).toList();
    }

    /** What was asked, expected, got and logged. @param word how such a word is written; @param text how what follows it is */
    public static List<String> facts(Failure f, UnaryOperator<String> word, UnaryOperator<String> text) {
        List<String> lines = new ArrayList<>();
        f.asked().forEach(asked -> lines.add(word.apply("asked") + "    " + text.apply(asked.replaceFirst("^asked ", ""))));
        lines.add(word.apply("expected") + " " + text.apply(f.expected()));
        lines.add(word.apply("got") + "      " + text.apply(f.got()));
        if (f.log() != null) f.log().forEach(logged -> lines.add(word.apply("log") + "      " + text.apply(logged)));
        return lines;
    }

    /** The first line of a reason, without the words that introduce the further ones. */
    public static String firstLine(String reason) {
        return reason.lines().findFirst().orElse("").replaceFirst("; its last log lines:$", "");
    }
}
