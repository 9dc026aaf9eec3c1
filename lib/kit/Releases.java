package kit;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A set of releases, such as {@code <3.4.31, >=3.5 <3.5.13}: any of its parts, each with all its conditions. */
public final class Releases {
    private static final String CONDITION = "(<=|>=|<|>|)\\s*(\\d{1,9}+(?:\\.\\d{1,9}+)*+)";
    private static final Pattern VERSION = Pattern.compile("\\d{1,9}(\\.\\d{1,9})+");
    private static final Pattern BEFORE_RELEASE = Pattern.compile(
            "(?i)[-._~]?((alpha|beta|milestone|rc|cr|snapshot|pre|preview|dev|ea)\\d*|[abm]\\d{1,2})\\b");
    private static final Pattern AFTER_RELEASE =
            Pattern.compile("(?i)([-.](final|ga|release))?[-._]?(sp|post|patch|patched|hotfix)\\d*\\b");

    private final String text;

    private Releases(String text) {
        this.text = text;
    }

    /** The empty text stands for all releases. */
    public static Releases of(String text) {
        if (!text.isEmpty()
                && !Stream.of(text.split(",", -1)).allMatch(part -> part.strip().matches("(" + CONDITION + "\\s*+)+")))
            throw new IllegalArgumentException(
                    "'" + text + "' is not a list of releases, such as \"<3.4.31, >=3.5 <3.5.13\"");
        return new Releases(text);
    }

    /** Whether this text has a version that can be compared. */
    static boolean hasVersion(String printed) {
        return VERSION.matcher(printed).find();
    }

    /** Whether it has the first version in this text. Only the set of all releases has an unknown one. 3.5 stands for each 3.5.x. */
    public boolean include(String printed) {
        var version = VERSION.matcher(printed);
        if (!version.find()) return text.isEmpty();
        int qualifier = qualifierOrder(printed.substring(version.end()));
        return Stream.of(text.split(",", -1))
                .anyMatch(part -> Pattern.compile(CONDITION)
                        .matcher(part)
                        .results()
                        .allMatch(it -> holds(
                                it.group(1), compare(numbers(version.group()), qualifier, numbers(it.group(2))))));
    }

    /** Any other suffix, such as .Final or -MariaDB, names the release itself. */
    private static int qualifierOrder(String suffix) {
        if (BEFORE_RELEASE.matcher(suffix).lookingAt()) return -1;
        return AFTER_RELEASE.matcher(suffix).lookingAt() ? 1 : 0;
    }

    /** A shorter bound is a series, to which its pre-releases belong. */
    private static int compare(int[] version, int qualifier, int[] bound) {
        int order = Arrays.compare(Arrays.copyOf(version, bound.length), bound);
        return order == 0 && bound.length >= version.length ? qualifier : order;
    }

    private static boolean holds(String operator, int order) {
        return switch (operator) {
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> order == 0;
        };
    }

    private static int[] numbers(String version) {
        return Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }

    @Override
    public String toString() {
        return text;
    }
}
