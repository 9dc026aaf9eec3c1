package systems.declared;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.hash.Hashing;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/**
 * The form of the values of one cluster, by which they are found anywhere in an answer. A value is one word of
 * lower-case letters and digits: a prefix, its number, a checksum and a suffix.
 */
record ValueFormat(long salt) {
    private static final String PREFIX = "cbv";
    private static final String SUFFIX = "vbc";
    private static final int DIGITS = 7;
    private static final int CHECKSUM_CHARS = 8;
    private static final int LENGTH = PREFIX.length() + DIGITS + CHECKSUM_CHARS + SUFFIX.length();
    private static final Pattern START = Pattern.compile(PREFIX + "(\\d{" + DIGITS + "})");
    private static final Pattern END = Pattern.compile("[0-9a-f]{" + CHECKSUM_CHARS + "}" + SUFFIX);
    private static final String ZEROS = "\0".repeat(LENGTH);
    private static final int MAX_DAMAGED = 20;

    /**
     * What an answer holds.
     *
     * @param numbers those of its whole values
     * @param damaged parts of values, and values with a wrong checksum
     * @param otherLine its first line that is neither blank nor exactly a value
     */
    record Content(Multiset<Integer> numbers, List<String> damaged, boolean hasZeros, Optional<String> otherLine) {}

    String valueOf(int number) {
        int checksum = Hashing.murmur3_32_fixed().hashLong(salt + number).asInt();
        return PREFIX
                + StringUtils.leftPad(String.valueOf(number), DIGITS, '0')
                + HexFormat.of().toHexDigits(checksum)
                + SUFFIX;
    }

    Content scan(String text) {
        Multiset<Integer> numbers = LinkedHashMultiset.create();
        Set<String> damaged = new LinkedHashSet<>();
        Matcher start = START.matcher(text);
        for (int at = text.indexOf(PREFIX); at >= 0; at = text.indexOf(PREFIX, at + 1)) {
            if (!start.region(at, text.length()).lookingAt()) continue;
            int number = Integer.parseInt(start.group(1));
            if (text.startsWith(valueOf(number), at)) numbers.add(number);
            else if (damaged.size() < MAX_DAMAGED) damaged.add(StringUtils.mid(text, at, LENGTH));
        }
        Matcher end = END.matcher(text);
        for (int at = text.indexOf(SUFFIX, CHECKSUM_CHARS);
                at >= 0 && damaged.size() < MAX_DAMAGED;
                at = text.indexOf(SUFFIX, at + 1)) {
            int until = at + SUFFIX.length();
            int from = Math.max(0, until - LENGTH);
            if (end.region(at - CHECKSUM_CHARS, until).matches()
                    && !start.region(from, until).lookingAt()) damaged.add(text.substring(from, until));
        }
        Optional<String> otherLine = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !(line.length() == LENGTH && line.startsWith(PREFIX)))
                .findFirst();
        return new Content(numbers, List.copyOf(damaged), text.contains(ZEROS), otherLine);
    }
}
