package probe;

import java.util.regex.Pattern;

/** Recognises accessors, codecs, logging and metrics by their names. A crash there seldom differs from one nearby. */
final class TrivialFunctions {
    private static final Pattern METHOD = Pattern.compile("(^|[.:])("
            + "([gG]et|[iI]s|[hH]as)[A-Z_]\\w*"
            + "|(?i:(un)?marshal|(en|de)code|(de)?serialize|parse|format)\\w*"
            + "|(?i:(to_?)?string|len|length|size|less|equals?|hash(code)?|compare(to)?|cmp|eq|fmt|clone|min|max)"
            + ")$");
    private static final Pattern PACKAGE =
            Pattern.compile("(^|[./:-])(codec|msgpack|json|protobuf|\\w*pb|hclog|zerolog|logging|logger|metrics)[./:]");

    private TrivialFunctions() {}

    static boolean includes(String function) {
        return METHOD.matcher(function).find() || PACKAGE.matcher(function).find();
    }
}
