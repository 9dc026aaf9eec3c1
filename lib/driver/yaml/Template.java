package driver.yaml;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** The syntax of placeholders, such as {@code {client.port}}, in the texts of a YAML driver. Internal. */
public final class Template {
    public static final String SECRET = "secret:";

    /** Doubled braces stand for single ones, and ${NAME} belongs to a shell. */
    static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(\\{[\\w.:-]+})}|(?<!\\$)\\{([A-Za-z][\\w.-]*|secret:\\w+)}");

    private Template() {}

    /** The placeholders of a text, without their braces. */
    public static List<String> namesIn(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(found -> found.group(2))
                .filter(Objects::nonNull)
                .toList();
    }

    public static String fill(String text, UnaryOperator<String> values) {
        return fillInContext(text, found -> values.apply(nameOf(found)));
    }

    /** For values that depend on their position, as quoting does. */
    public static String fillInContext(String text, Function<MatchResult, String> values) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(found.group(1) != null ? found.group(1) : values.apply(found)));
    }

    public static String nameOf(MatchResult placeholder) {
        return placeholder.group(2);
    }

    /** Masks the secrets that a text names. Programs inherit them, also where no node is started. */
    public static void keepSecrets(String text) {
        namesIn(text).stream()
                .filter(name -> name.startsWith(SECRET))
                .map(name -> name.substring(SECRET.length()))
                .filter(variable -> StringUtils.isNotBlank(System.getenv(variable)))
                .forEach(variable -> Secrets.declare(variable, System.getenv(variable)));
    }
}
