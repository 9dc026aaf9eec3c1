package kit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.text.Secrets;

/**
 * What a target is known to answer at a check, in the words of the failure's {@code got}, with places for what differs from run to run:
 * {@code was "n{number} at {hex}"}. It excuses this one deviation; whatever else comes there is new.
 */
public record KnownAnswer(String text) {
    private static final Map<String, String> PLACES =
            new LinkedHashMap<>(Map.of("{number}", "-?\\d+(?:\\.\\d+)?", "{hex}", "[0-9a-fA-F]{6,}", "{text}", ".*?"));
    private static final Pattern PLACE = Pattern.compile("\\{(?:number|hex|text)}");
    /** Such as only a pattern for anything matches. */
    private static final List<String> NONSENSE =
            List.of("was <~nonsense~>", "was \"~nonsense~\"", "~nonsense~", "was ~nonsense~");

    private static final Pattern VALUE = Pattern.compile("<[^>]*>|\"[^\"]*\"");
    /** In this order: what a later one finds is left of the earlier ones. */
    private static final Map<Pattern, String> DIFFERENT_EACH_TIME = new LinkedHashMap<>();

    static {
        DIFFERENT_EACH_TIME.put(
                Pattern.compile("(?<=\\bk\\d{3}/)[^\"]+(?=\")"), "{text}"); // a drawn key of a key-value store
        DIFFERENT_EACH_TIME.put(
                Pattern.compile("(?<=\\bn)\\d+-[0-9a-z]{6,}\\b"),
                "{text}"); // a node of an object store, which has another name each time
        DIFFERENT_EACH_TIME.put(Pattern.compile("(?<=\\bnode )\\d+\\b"), "{number}");
        DIFFERENT_EACH_TIME.put(
                Pattern.compile("(?s)(?<= of k\\d{3}-).*(?=#\\d|\\n  A  ).*"),
                "{text}"); // what a broken history of keys is argued with: times, clients and nodes
        DIFFERENT_EACH_TIME.put(Pattern.compile("(?s)(?<= of )\\S+:\n  A  .*"), "{text}"); // the same for other objects
        DIFFERENT_EACH_TIME.put(
                Pattern.compile("\\b[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}\\b"), "{text}");
        DIFFERENT_EACH_TIME.put(
                Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?(?:Z|[+-]\\d\\d:?\\d\\d)?"),
                "{text}");
        DIFFERENT_EACH_TIME.put(
                Pattern.compile("\\b(?=[0-9a-fA-F]*\\d)(?=[0-9a-fA-F]*[a-fA-F])[0-9a-fA-F]{8,}\\b"), "{hex}");
        DIFFERENT_EACH_TIME.put(Pattern.compile("(?<=127\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}:)\\d+"), "{number}");
        DIFFERENT_EACH_TIME.put(Pattern.compile("\\d+(?:\\.\\d+)?(?= m?s\\b)"), "{number}");
        DIFFERENT_EACH_TIME.put(Pattern.compile("\\b\\d{5,}\\b"), "{number}");
    }

    /** @throws IllegalArgumentException for one that any answer would match */
    public KnownAnswer {
        Pattern pattern = pattern(text);
        if (text.isBlank()
                || NONSENSE.stream().anyMatch(any -> pattern.matcher(any).matches()))
            throw new IllegalArgumentException("'" + text + "' matches any answer");
    }

    /**
     * What a failure got, with places where seeds, ports, times, digests, drawn names and numbers of nodes stand. What fills a list that should be empty, and in
     * which order, differs too much to be told. @param expected must stay another answer: else the text stays as it is
     */
    public static KnownAnswer of(String got, String expected) {
        String text = got;
        for (var different : DIFFERENT_EACH_TIME.entrySet())
            text = different.getKey().matcher(text).replaceAll(Matcher.quoteReplacement(different.getValue()));
        if (expected.equals("an empty collection")) text = text.replaceFirst("(?s)^<\\[.*]>$", "<[{text}]>");
        try {
            var known = new KnownAnswer(text);
            if (!known.isAlso(expected)) return known;
        } catch (IllegalArgumentException e) {
            // nothing was left of it but places
        }
        return new KnownAnswer(got);
    }

    /** What a failure got is masked, and a secret may happen to be a word of this text. */
    public boolean is(String got) {
        return pattern(text).matcher(got).matches()
                || (got.contains(Secrets.MASK)
                        && pattern(Secrets.mask(text)).matcher(got).matches());
    }

    /** Whether a value that was expected would match, too: then the row excuses what is right, and tells nothing. */
    public boolean isAlso(String expected) {
        return VALUE.matcher(expected).results().anyMatch(value -> is("was " + value.group()));
    }

    private static Pattern pattern(String text) {
        var regex = new StringBuilder();
        int end = 0;
        for (Matcher place = PLACE.matcher(text); place.find(); end = place.end())
            regex.append(Pattern.quote(text.substring(end, place.start()))).append(PLACES.get(place.group()));
        return Pattern.compile(regex.append(Pattern.quote(text.substring(end))).toString(), Pattern.DOTALL);
    }

    @Override
    public String toString() {
        return text;
    }
}
