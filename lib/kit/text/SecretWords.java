package kit.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kit.text.SecretIndex.Scope;
import kit.text.SecretIndex.Span;

/** The secrets in the words of a command line. It can write the command again with a variable in place of each. */
public final class SecretWords {
    private static final String NAME = "(?:--)?[A-Za-z_][\\w.-]*+";
    /** Further words, as in --password-stdin, make it a switch or a setting. */
    private static final String OPTION =
            "--[\\w.-]*(?i:secret|password|passwd|passphrase|pass|pwd|token|key|auth" + "|credentials?)(?![\\w.-])";

    private static final String SHELL_VALUE = "(?:'(?<single>[^']+)'|\"(?![$`])(?<double>(?:[^\"\\\\]|\\\\.)++)\""
            + "|(?![$`])(?<bare>(?:[^\\s;&|<>()'\"\\\\]|\\\\.)++))";

    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(?:-D|--env=)?(" + NAME + ")=(.+)");
    private static final Pattern OPTION_WORD = Pattern.compile(OPTION);
    private static final Pattern SHELL_FLAG = Pattern.compile("-[a-z]*c|--check|--recover");
    private static final List<Pattern> IN_SHELL = List.of(
            Pattern.compile("(?<![\\w.?&-])(?:-D)?(?<name>" + NAME + ")=" + SHELL_VALUE),
            Pattern.compile("(?<![\\w.-])(?<name>" + OPTION + ")\\h+(?!-)" + SHELL_VALUE));
    /** The short options of common clients, whose names say nothing. */
    private static final Pattern OF_CLIENT = Pattern.compile("(?:\\b(?:mysql|mariadb)[\\w-]*(?= )[^;&|\\n]*? -p"
            + "|\\b(?:redis|valkey)-cli\\b[^;&|\\n]*? -a |\\bsshpass -p ?"
            + "|\\bcurl\\b[^;&|\\n]*? (?:-u|--user)[ =]?['\"]?[^\\s:]+:|uthorization: (?:Basic|Bearer) )"
            + SHELL_VALUE);

    private static final Pattern URL = Pattern.compile("://[^\\s\"]+");
    private static final String UNNAMED = "PASSWORD";

    private final List<String> words;
    /** The variable for each secret that the words spell out. */
    private final Map<String, String> inline = new LinkedHashMap<>();
    /** The indexes of the words that spell out each secret. */
    private final Map<String, List<Integer>> places = new HashMap<>();

    private SecretWords(List<String> words) {
        this.words = words;
        for (int i = 0; i < words.size(); i++) search(i);
        OF_CLIENT.matcher(String.join(" ", words)).results().forEach(found -> {
            String value = valueOf(found);
            IntStream.range(0, words.size())
                    .filter(i -> words.get(i).contains(value))
                    .forEach(i -> add(i, UNNAMED, value));
        });
    }

    public static SecretWords of(List<String> words) {
        return new SecretWords(words);
    }

    private void search(int index) {
        String word = words.get(index);
        String previous = index == 0 ? "" : words.get(index - 1);
        URL.matcher(word)
                .results()
                .flatMap(url -> Secrets.of(url.group().replaceFirst("';?$", "")).stream())
                .filter(value -> !value.startsWith("$"))
                .forEach(value -> add(index, "URL_PASSWORD", value));
        if (OPTION_WORD.matcher(previous).matches() && !word.startsWith("-") && addIfSecret(index, previous, word))
            return;
        var assignment = ASSIGNMENT.matcher(word);
        if (!SHELL_FLAG.matcher(previous).matches()
                && assignment.matches()
                && addIfSecret(index, assignment.group(1), assignment.group(2))) return;
        // the value of an option such as --check= is a line of its own
        String line = word.replaceFirst("^--[\\w-]+=", "");
        for (Pattern pattern : IN_SHELL)
            pattern.matcher(line).results().forEach(found -> addIfSecret(index, found.group("name"), valueOf(found)));
    }

    private static String valueOf(MatchResult found) {
        if (found.group("single") != null) return found.group("single");
        return found.group("double") != null ? found.group("double") : found.group("bare");
    }

    private boolean addIfSecret(int index, String name, String value) {
        boolean isSecret = SecretNames.isSecret(name, value);
        if (isSecret) add(index, SecretNames.variable(name), value);
        return isSecret;
    }

    private void add(int index, String variable, String value) {
        if (value.equals(Secrets.MASK)) return;
        inline.putIfAbsent(value, variable);
        places.computeIfAbsent(value, _ -> new ArrayList<>()).add(index);
    }

    /** From now on, its secrets are masked everywhere, also as a shell would unescape them. */
    void keep() {
        inline.forEach((value, variable) -> {
            Secrets.keep(variable, value);
            Secrets.keep(value.replaceAll("\\\\(.)", "$1"));
        });
    }

    /** The words with stars in place of secrets. An ordinary word stays where it is not given as a secret. */
    public List<String> masked() {
        return IntStream.range(0, words.size())
                .mapToObj(i -> SecretIndex.parts(
                        words.get(i), SecretIndex.merged(inlineSpans(i)), Secrets::maskIdentifier, _ -> Secrets.MASK))
                .map(parts -> String.join("", parts))
                .toList();
    }

    /**
     * Writes each word for a shell or a program.
     *
     * @param literal writes a part without secrets
     * @param variable writes the reference to a variable, given its name
     * @param joint stands between the parts of a word
     */
    public List<String> withVariables(UnaryOperator<String> literal, UnaryOperator<String> variable, String joint) {
        Map<String, String> variables = variablesByValue();
        UnaryOperator<String> secret = value ->
                variables.containsKey(value) ? variable.apply(variables.get(value)) : literal.apply(Secrets.MASK);
        List<String> written = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            List<Span> spans = inlineSpans(i);
            spans.addAll(Secrets.index().find(words.get(i), Scope.TEXT));
            written.add(
                    String.join(joint, SecretIndex.parts(words.get(i), SecretIndex.merged(spans), literal, secret)));
        }
        return written;
    }

    /** A variable that has the value already is preferred. No two values get the same one. */
    private Map<String, String> variablesByValue() {
        Map<String, String> variables = Secrets.variablesByValue();
        inline.forEach((value, name) -> variables.merge(value, name, (known, _) -> known.isEmpty() ? name : known));
        variables
                .entrySet()
                .removeIf(secret -> secret.getValue().isEmpty()
                        && words.stream().noneMatch(word -> word.contains(secret.getKey())));
        Map<String, Integer> uses = new HashMap<>();
        variables.replaceAll((value, given) -> {
            String name = given.isEmpty() ? exportedAs(value) : SecretNames.variable(given);
            int use = uses.merge(name, 1, Integer::sum);
            return use == 1 ? name : name + "_" + use;
        });
        return variables;
    }

    private static String exportedAs(String value) {
        return System.getenv().entrySet().stream()
                .filter(entry ->
                        entry.getValue().equals(value) && entry.getKey().matches("[A-Za-z_]\\w*"))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(UNNAMED);
    }

    private List<Span> inlineSpans(int index) {
        List<Span> spans = new ArrayList<>();
        places.forEach((value, indexes) -> {
            if (!indexes.contains(index)) return;
            Pattern.compile("(?<=^|[\\s=:'\"]|-p)" + Pattern.quote(value) + "(?![\\w:])")
                    .matcher(words.get(index))
                    .results()
                    .forEach(found -> spans.add(new Span(found.start(), found.end())));
        });
        return spans;
    }
}
