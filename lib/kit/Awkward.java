package kit;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Names and values on which servers stumble: the one list from which cases draw (see {@link Names} and {@link Case#bytes}). A name comes
 * with its twin, another one that a careless server takes for the same, so that the two show up in each other's place.
 */
public final class Awkward {
    /** What file systems allow between two slashes, and with them the contracts of stores that keep a folder for it. */
    private static final int LONGEST_BYTES = 255;

    /** A pair of names that somebody on the way takes for one. */
    interface Kind {
        /** As ids of checks have it, such as {@code question-mark}. */
        String id();

        /** @param at what stands before the name, such as {@code photos/} */
        String after(String at);

        String twinAfter(String at);
    }

    /** Any text that is legal as a path, a key of S3 or a key of a key-value store; what stands before the name is given. */
    public enum Name implements Kind {
        SPACE(" ", at -> at + "end ", at -> at + "end"),
        PLUS("\\+", at -> at + "a+b", at -> at + "a b"),
        PERCENT("%", at -> at + "c%2Fd", at -> at + "c/d"),
        HASH("#", at -> at + "e#f", at -> at + "e"),
        QUESTION_MARK("\\?", at -> at + "g?h=i", at -> at + "g"),
        AMPERSAND("&", at -> at + "j&amp;", at -> at + "j&"),
        NON_ASCII("[^\\x00-\\x7f]", at -> at + "grüße", at -> at + "gru\u0308ße"),
        LETTER_CASE(at -> at + "Photo", at -> at + "photo"),
        WILDCARD(at -> at + "k_m%", at -> at + "kLm"),
        QUOTE(at -> at + "o'p", at -> at + "o''p"),
        NUMBER(at -> at + "07", at -> at + "7"),
        DOT(at -> at + "v.1.", at -> at + "v.1"),
        /** As servers call a file until it is whole. */
        TEMPORARY(at -> at + "draft", at -> at + "draft.tmp"),
        /** A name beside names below it. */
        BELOW(at -> at + "box", at -> at + "box/in"),
        /** One is the beginning of the other. */
        LONGER(at -> at + "log", at -> at + "login"),
        /** What stands before the name comes in its middle once more. */
        AGAIN(at -> at + "by", at -> at + "by/" + at + "by"),
        LONGEST(at -> longest(at, "1"), at -> longest(at, "2"));

        private final Pattern sign;
        private final UnaryOperator<String> name;
        private final UnaryOperator<String> twin;

        /** For a kind that no character tells. */
        Name(UnaryOperator<String> name, UnaryOperator<String> twin) {
            this("(?!)", name, twin);
        }

        /** @param sign what all names of this kind have in them */
        Name(String sign, UnaryOperator<String> name, UnaryOperator<String> twin) {
            this.sign = Pattern.compile(sign);
            this.name = name;
            this.twin = twin;
        }

        @Override
        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Whether names of the other kind are of this one as well. */
        boolean isIn(Name other) {
            return other == this
                    || sign.matcher(other.after("") + other.twinAfter("")).find();
        }

        @Override
        public String after(String at) {
            return name.apply(at);
        }

        @Override
        public String twinAfter(String at) {
            return twin.apply(at);
        }
    }

    /** What S3 allows as the name of a bucket: 3 to 63 of a-z, 0-9, dot and hyphen. */
    public enum Bucket implements Kind {
        /** One is the beginning of the other. */
        LONGER("logs", "logs-1"),
        DOT("my.box", "my-box"),
        HYPHENS("in--box", "in-box"),
        NUMBER("0700", "700"),
        LONGEST("b".repeat(62) + "1", "b".repeat(62) + "2");

        private static final int LONGEST_BUCKET = 63;
        private final String name;
        private final String twin;

        Bucket(String name, String twin) {
            this.name = name;
            this.twin = twin;
        }

        @Override
        public String id() {
            return "bucket-" + name().toLowerCase(Locale.ROOT);
        }

        @Override
        public String after(String at) {
            return fitting(at, name);
        }

        @Override
        public String twinAfter(String at) {
            return fitting(at, twin);
        }

        private static String fitting(String at, String name) {
            return at + name.substring(Math.max(0, at.length() + name.length() - LONGEST_BUCKET));
        }
    }

    /** How a value begins or ends that somebody on its way takes for something else: an end of text, of a line or of a chunk, a mark of the order of bytes, gzip, JSON, a number. */
    static final List<byte[]> ENDS = List.of(
            new byte[] {0},
            new byte[] {'\n'},
            "\r\n0\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
            new byte[] {(byte) 0xef, (byte) 0xbb, (byte) 0xbf},
            new byte[] {0x1f, (byte) 0x8b, 8, 0},
            "{\"".getBytes(StandardCharsets.US_ASCII),
            " ".getBytes(StandardCharsets.US_ASCII),
            new byte[] {(byte) 0xff, (byte) 0xff});

    private Awkward() {}

    /** Gives random bytes an awkward beginning or end; which one, they say themselves. */
    static void mark(byte[] random) {
        byte[] end = ENDS.get(Math.floorMod(random[random.length / 2], ENDS.size()));
        System.arraycopy(
                end, 0, random, random[random.length / 2 + 1] < 0 ? 0 : random.length - end.length, end.length);
    }

    private static String longest(String at, String last) {
        int there = at.substring(at.lastIndexOf('/') + 1).getBytes(StandardCharsets.UTF_8).length;
        return at + "n".repeat(LONGEST_BYTES - there - last.length()) + last;
    }
}
