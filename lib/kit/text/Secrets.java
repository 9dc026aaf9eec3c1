package kit.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.UsageError;
import kit.cleanup.CommandEnd;
import kit.text.SecretIndex.Scope;

/** The secrets that this process knows, and their removal from text (docs/reference/secrets.md). */
public final class Secrets {
    public static final String MASK = "***";

    /** A private key in PEM. Its first line alone may be a constant or a message. */
    static final Pattern KEY_BLOCK = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----"
            + "([\\s\\w+/=:,\"'\\\\#-]*?-----END [A-Z ]*-----|[\\s\\w+/=\\\\]{40,})");

    /** A variable in a printed command is no secret. */
    private static final String NO_VARIABLE = "(?![\"'\\\\]*\\$\\{\\w+:\\?\\})";
    /** A slash belongs to it unless a port comes before. */
    private static final String PASSWORD = NO_VARIABLE + "([^\\s/@\0]+|(?!\\d{1,5}[/?#])[^\\s@\"\0]+)@";

    private static final Pattern URL_PASSWORD = Pattern.compile("(://[^\\s/@:]*):" + PASSWORD);
    private static final Pattern PASSWORD_IN_URL = Pattern.compile("(?:^(?!.*://)|://)[^/@:]*:" + PASSWORD);
    /**
     * Parameters of JDBC URLs that are secret by the drivers' manuals: password, sslpassword (PostgreSQL); password1 to
     * 3, keyStorePassword, keyPassword, trustStorePassword and their older names, secretKey (MariaDB, MySQL).
     */
    private static final Pattern PARAMETER = Pattern.compile(
            "(?i)([?&][\\w.-]*(?:password\\d?|secretkey|token|api_?key)=)" + NO_VARIABLE + "([^&\\s,\"]+)");

    private static final Pattern OPTION = Pattern.compile(
            "(--(?!no-)[a-z0-9-]*(?:secret|password|token)(?:-access)?(?:-key)?(?:=|\\h++))" + NO_VARIABLE + "\\S+");
    private static final Pattern AUTHORIZATION =
            Pattern.compile("(uthorization\\W{1,6}(?:Basic|Bearer) )[\\w+/=.~-]{4,}");

    /** The name of each secret's variable, or an empty string. */
    private static final Map<String, String> VARIABLES = new LinkedHashMap<>();

    private static volatile SecretIndex index = SecretIndex.EMPTY;
    private static volatile Consumer<String> listener = _ -> {};

    static {
        reset();
        CommandEnd.thenForget(Secrets::reset);
    }

    private Secrets() {}

    private static synchronized void reset() {
        VARIABLES.clear();
        index = SecretIndex.EMPTY;
        System.getenv().forEach((name, value) -> inVariable(name, value, Secrets::add));
    }

    /** Whatever its name, a variable may hold a URL or the parameters of one. */
    private static void inVariable(String name, String value, BiConsumer<String, String> found) {
        if (SecretNames.isSecret(name, value)) found.accept(name, value);
        if (value.contains("://")) of(value).forEach(password -> found.accept("", password));
        else if (value.contains("="))
            PARAMETER.matcher("?" + value).results().forEach(parameter -> found.accept("", parameter.group(2)));
    }

    /** Returns whether it is new. */
    private static boolean add(String variable, String value) {
        boolean isNew = !VARIABLES.containsKey(value);
        if (isNew) index = index.with(value);
        VARIABLES.merge(value, variable, (earlier, later) -> earlier.isEmpty() ? later : earlier);
        return isNew;
    }

    /** From now on, this value is masked, also in its encodings. */
    public static void keep(String value) {
        keep("", value);
    }

    static synchronized void keep(String variable, String value) {
        if (add(variable, value)) listener.accept(value);
    }

    /** Keeps the value of a variable that the user has declared secret, or refuses it if it cannot be masked. */
    public static void declare(String variable, String value) {
        if (!SecretForms.isMaskable(value))
            throw new UsageError("the secret in " + variable + " cannot be masked: it needs at least "
                    + SecretForms.MIN_CHARS + " characters, and must not be a verdict or a word such as true or null");
        keep(variable, value);
    }

    /** Keeps the secrets among the variables that a server is given. */
    public static void keepVariables(Map<String, String> variables) {
        variables.forEach((name, value) -> {
            if (value != null) inVariable(name, value, Secrets::keep);
        });
    }

    /** Keeps the secrets in a command line, which its program may quote in any form. */
    public static void keepArguments(List<String> command) {
        SecretWords.of(command).keep();
    }

    /** Keeps the secrets that a line for a shell, a script or a configuration spells out. */
    public static void keepAssignments(String text) {
        keepArguments(List.of("-c", text));
    }

    /** Passes each new secret on, for another process that has to mask it, too. */
    public static void shareWith(Consumer<String> other) {
        listener = other;
    }

    static SecretIndex index() {
        return index;
    }

    static synchronized Map<String, String> variablesByValue() {
        return new LinkedHashMap<>(VARIABLES);
    }

    /** Replaces known secrets by three stars, and also what looks like a password. Null stays null. */
    public static String mask(String text) {
        if (text == null) return null;
        String masked =
                text.contains("PRIVATE KEY-----") ? KEY_BLOCK.matcher(text).replaceAll(MASK) : text;
        masked = index.replace(masked, Scope.TEXT, _ -> MASK);
        if (masked.contains("@")) masked = URL_PASSWORD.matcher(masked).replaceAll("$1:" + MASK + "@");
        if (masked.contains("?") || masked.contains("&"))
            masked = PARAMETER.matcher(masked).replaceAll("$1" + MASK);
        if (masked.contains("--")) masked = OPTION.matcher(masked).replaceAll("$1" + MASK);
        if (masked.contains("uthorization"))
            masked = AUTHORIZATION.matcher(masked).replaceAll("$1" + MASK);
        return masked;
    }

    /** For text that is compared or parsed later. A secret that is an ordinary word or number stays. */
    public static String maskIdentifier(String text) {
        return index.replace(text, Scope.IDENTIFIERS, _ -> MASK);
    }

    /** The password of its user, and what its parameters have. */
    public static List<String> of(String url) {
        return Stream.concat(
                        PASSWORD_IN_URL.matcher(url).results().map(found -> found.group(1)),
                        PARAMETER.matcher(url).results().map(found -> found.group(2)))
                .toList();
    }
}
