package kit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.text.StableCause;
import org.hamcrest.Matcher;

/** Splits a failed check into its violations, so that a known or frequent one hides no other. */
record MismatchSplitter(String check, Matcher<?> expected, Ledger ledger, Circumstances circumstances) {
    private static final int MAX_FINDINGS = 20;

    private record Group(boolean known, String anomaly, String cause) {}

    List<Mismatch> split(Object actual) {
        Mismatch whole = Mismatch.of(actual, expected);
        boolean listed = !ledger.rowsOf(check).isEmpty();
        if (listed && actual instanceof Symptom.Source source) return ofParts(source, whole);
        if (actual instanceof Collection<?> items && (listed || !whole.symptom().equals(Symptom.NONE)))
            return ofItems(items, whole);
        return List.of(whole);
    }

    /** The first part explains the others, unless it is known. */
    private List<Mismatch> ofParts(Symptom.Source source, Mismatch whole) {
        if (!isKnown(whole)) return List.of(whole);
        return source.parts().stream()
                .filter(part -> !expected.matches(part))
                .map(part -> Mismatch.of(part, expected))
                .filter(part -> !isKnown(part))
                .findFirst()
                .map(other -> List.of(other, whole))
                .orElse(List.of(whole));
    }

    /** Only a matcher that accepts an empty collection is about single items, as {@code empty} and {@code everyItem} are. */
    private List<Mismatch> ofItems(Collection<?> items, Mismatch whole) {
        if (items.size() < 2 || !expected.matches(like(items, List.of()))) return List.of(whole);
        Map<Group, List<Object>> groups = new LinkedHashMap<>();
        List<String> texts = new ArrayList<>();
        List<Object> rightAlone = new ArrayList<>();
        for (Object item : items) {
            Collection<?> alone = like(items, Collections.singletonList(item));
            if (expected.matches(alone)) {
                rightAlone.add(item);
                continue;
            }
            Mismatch one = Mismatch.of(alone, expected);
            texts.add(one.got());
            var group = new Group(
                    isKnown(one),
                    one.symptom().anomaly(),
                    StableCause.of(one.symptom().cause()));
            List<Object> members = groups.computeIfAbsent(group, _ -> new ArrayList<>());
            if (!group.known || members.isEmpty()) members.add(item); // a row fits the text of one item
        }
        if (groups.isEmpty() || ledger.quotesTogether(check, whole.got(), texts)) return List.of(whole);
        // such as duplicates, which no single item shows
        if (!expected.matches(like(items, rightAlone))) groups.putIfAbsent(new Group(false, "", ""), rightAlone);
        return groups.keySet().stream()
                .sorted(Comparator.comparing(Group::known))
                .limit(MAX_FINDINGS)
                .map(group -> Mismatch.of(like(items, groups.get(group)), expected))
                .toList();
    }

    private static Collection<?> like(Collection<?> original, List<?> items) {
        return original instanceof Set<?> ? new LinkedHashSet<>(items) : items;
    }

    private boolean isKnown(Mismatch mismatch) {
        var failure = new Result.Failure("", List.of(), mismatch.expected(), mismatch.got());
        return ledger.excuses(check, mismatch.symptom(), failure, circumstances);
    }
}
