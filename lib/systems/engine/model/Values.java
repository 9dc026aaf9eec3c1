package systems.engine.model;

import java.util.Base64;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import kit.text.Json;
import org.apache.commons.lang3.StringUtils;

/** Unique values that name their write, so that even a forgotten one can be told from a damaged one. */
public final class Values {
    public static final int MAX_PADDING = 20_000;

    private static final Pattern HEADER = Pattern.compile("w(\\d{1,15})\\.\\d+\\.(\\d{1,5})\\.");
    private static final String NOISE = noise();
    private static final int SHOWN_CHARS = 60;

    private Values() {}

    /** Compression must not keep a store from growing. */
    private static String noise() {
        byte[] bytes = new byte[10 * MAX_PADDING];
        new SplittableRandom(0).nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }

    static String of(long write, int key, int padding) {
        int start = new SplittableRandom(31 * write + key).nextInt(NOISE.length() - MAX_PADDING);
        return "w" + write + "." + key + "." + padding + "." + NOISE.substring(start, start + padding);
    }

    /** The number of the write, if this is an undamaged value of the key. */
    static OptionalLong writeOf(int key, String value) {
        var header = HEADER.matcher(value);
        if (!header.lookingAt()) return OptionalLong.empty();
        long write = Long.parseLong(header.group(1));
        int padding = Integer.parseInt(header.group(2));
        boolean intact = padding <= MAX_PADDING && of(write, key, padding).equals(value);
        return intact ? OptionalLong.of(write) : OptionalLong.empty();
    }

    static String describe(int key, String value) {
        if (value == null) return "no value";
        OptionalLong write = writeOf(key, value);
        return write.isPresent()
                ? "the value of write " + write.getAsLong()
                : quoted(value) + " (" + value.length() + " characters)";
    }

    static String quoted(String text) {
        return Json.line(StringUtils.abbreviate(text, SHOWN_CHARS));
    }
}
