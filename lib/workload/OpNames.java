package workload;

import java.util.Locale;
import org.apache.commons.lang3.StringUtils;

/** Derives the name of an operation from that of its class. */
final class OpNames {
    private static final ClassValue<String> NAMES = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            return String.join("-", StringUtils.splitByCharacterTypeCamelCase(type.getSimpleName()))
                    .toLowerCase(Locale.ROOT);
        }
    };

    private OpNames() {}

    static String of(Class<?> type) {
        return NAMES.get(type);
    }
}
