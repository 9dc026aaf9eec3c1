package kit.text;

import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** Decides by the name of a variable or an option whether its value is a secret. */
final class SecretNames {
    /** Verdicts, the literals of JSON, and switches. Masking one of them would make reports unreadable. */
    private static final Set<String> RESERVED = Set.of(("pass fail xfail skip warn error flaky inconclusive true false"
                    + " null none auto enabled disabled required optional")
            .split(" "));

    private static final Predicate<String> CERTAIN = matching(".*(SECRET|PASSWORD|PASSWD|PASSPHRASE|TOKEN).*");
    private static final Predicate<String> LIKELY = matching("(.*_)?(PASS|REQUIREPASS|AUTH|MASTERAUTH|AUTHORIZATION"
            + "|CREDENTIALS?|CREDS|(API|APP|AUTH|PRIVATE|MASTER|SIGNING|ENCRYPTION|LICEN[CS]E)_?KEY)|SSHPASS|.+_PWD");
    /** The keys of a data model, and S3's user name. Only a long value is a credential, as Azure's PRIMARY_KEY is. */
    private static final Predicate<String> AMBIGUOUS_KEY = matching("(.*_)?(ACCESS|CACHE|FOREIGN|HASH|INDEX|LOCK|OBJECT"
            + "|PARTITION|PRIMARY|PUBLIC|RANGE|ROUTING|ROW|SHARD|SORT|START|END|FIRST|LAST)_KEY");

    /** A NAME=VALUE that is a setting about secrets. The token of an etcd cluster is only its name. */
    private static final Predicate<String> SETTING = matching(
            ".*(_TOKENS|_TTL|_TIMEOUT|_MS|_SECONDS|_LENGTH|_SIZE)=\\d+"
                + "|.*_(FILE|PATH|DIR|NAME|TYPE|METHOD|ENCRYPTION|CLUSTER_TOKEN)=.*|(NO|ASK|SKIP|USE)_.*|TOKENIZER.*");
    /** A file that holds the secret, or a method of authentication. */
    private static final Predicate<String> REFERENCE =
            matching("(\\.{1,2}|~|/[a-z]+|/Users)/.*|[\\w./-]*\\.(pem|key|json|p12|jks)"
                    + "|(?i:basic|bearer|digest|plain|trust|token|password|scram-sha-\\d+)");

    private static final int MIN_KEY_CHARS = 8;
    private static final int MIN_AMBIGUOUS_KEY_CHARS = 20;

    private SecretNames() {}

    private static Predicate<String> matching(String regex) {
        return Pattern.compile(regex, Pattern.DOTALL).asMatchPredicate();
    }

    /** The name as that of a variable: {@code --db-password} is {@code DB_PASSWORD}. */
    static String variable(String name) {
        return StringUtils.stripStart(name, "-")
                .replace('-', '_')
                .replace('.', '_')
                .toUpperCase(Locale.ROOT);
    }

    static boolean isReserved(String value) {
        return RESERVED.contains(value.toLowerCase(Locale.ROOT));
    }

    static boolean isSecret(String name, String value) {
        String variable = variable(name);
        boolean isSuspect = CERTAIN.test(variable) || (isLikely(variable, value) && !REFERENCE.test(value));
        return isSuspect && !isReserved(value) && !SETTING.test(variable + "=" + value);
    }

    private static boolean isLikely(String variable, String value) {
        if (LIKELY.test(variable)) return true;
        if (!variable.endsWith("_KEY")) return false;
        if (AMBIGUOUS_KEY.test(variable)) return value.length() >= MIN_AMBIGUOUS_KEY_CHARS;
        return value.length() >= MIN_KEY_CHARS || !SecretForms.isOrdinary(value);
    }
}
