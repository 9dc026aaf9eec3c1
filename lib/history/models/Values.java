package history.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** Converts what client libraries return into the values of the models. An unknown type leaves a history undecided. */
final class Values {
    private Values() {}

    /** A text, or {@link Register#NOTHING} for an absent one. */
    static String text(Object answer) {
        return switch (answer) {
            case null -> Register.NOTHING;
            case Optional<?> optional -> text(optional.orElse(null));
            case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
            case JsonNode json when json.isNull() || json.isMissingNode() -> Register.NOTHING;
            case JsonNode json -> json.isValueNode() ? json.asText() : json.toString();
            case CharSequence _, Number _, Boolean _, Character _, UUID _, Enum<?> _ -> answer.toString();
            default -> throw unsupported(answer, "a text");
        };
    }

    /** Yes or no, also as a count of 1 or 0, or as the "OK" of Redis. Null stays null. */
    static Boolean flag(Object answer) {
        if (answer == null) return null;
        return switch (text(answer)) {
            case "true", "1", "OK" -> true;
            case "false", "0" -> false;
            default -> throw unsupported(answer, "true or false");
        };
    }

    /** A set of texts. Duplicates are wrong data, so they give a list, which equals no set. */
    static Collection<String> set(Object answer) {
        List<String> all = new ArrayList<>();
        switch (answer) {
            case null -> {}
            case Iterable<?> values -> values.forEach(value -> all.add(text(value)));
            case Object[] values -> Stream.of(values).forEach(value -> all.add(text(value)));
            default -> throw unsupported(answer, "a collection");
        }
        Set<String> distinct = new TreeSet<>(all);
        return distinct.size() == all.size() ? distinct : all;
    }

    static Map<String, String> map(Object answer) {
        Map<String, String> all = new TreeMap<>();
        switch (answer) {
            case null -> {}
            case Map<?, ?> map -> map.forEach((key, value) -> all.put(text(key), text(value)));
            case ObjectNode json -> json.properties().forEach(field -> all.put(field.getKey(), text(field.getValue())));
            default -> throw unsupported(answer, "a map");
        }
        return all;
    }

    private static IllegalArgumentException unsupported(Object answer, String wanted) {
        return new IllegalArgumentException("a request returned the "
                + answer.getClass().getSimpleName() + " " + answer + ", and the model needs " + wanted);
    }
}
