package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Awkward.Bucket;
import kit.Awkward.Name;
import org.junit.jupiter.api.Test;

class NamesTest {
    private static final List<String> PLAIN = IntStream.range(0, 2 * Name.values().length)
            .mapToObj(i -> "photos/" + i)
            .toList();

    private static Names names(long seed, Predicate<Name> usable) {
        return new Names(seed, Stream.of(Name.values()).filter(usable), told -> {});
    }

    private static List<String> drawn(Names names, List<String> plain) {
        return plain.stream().map(names::of).toList();
    }

    @Test
    void aSeedGivesTheSameNames() {
        assertThat(drawn(names(7, kind -> true), PLAIN), is(drawn(names(7, kind -> true), PLAIN)));
        assertThat(drawn(names(7, kind -> true), PLAIN), is(not(drawn(names(8, kind -> true), PLAIN))));
        Names one = names(7, kind -> true);
        assertThat(one.of("photos/1"), is(one.of("photos/1")));
    }

    @Test
    void everyNameStaysInItsFolderIsLegalAndComesWithItsTwin() {
        List<String> all = drawn(names(7, kind -> true), PLAIN);
        assertThat(all, everyItem(startsWith("photos/")));
        assertThat(new HashSet<>(all), hasSize(PLAIN.size()));
        for (String name : all)
            for (String part : name.split("/"))
                assertThat(
                        name,
                        part.getBytes(StandardCharsets.UTF_8).length,
                        allOf(greaterThan(0), lessThanOrEqualTo(255)));
        for (int i = 0; i < all.size(); i += 2) {
            Set<String> pair = Set.of(all.get(i), all.get(i + 1));
            assertThat(
                    Stream.of(Name.values())
                            .map(kind -> Set.of(kind.after("photos/"), kind.twinAfter("photos/")))
                            .toList(),
                    hasItem(pair));
        }
    }

    @Test
    void bucketsAreLegalAndComeWithTheirTwins() {
        var buckets = new Names(7, Stream.of(Bucket.values()), told -> {});
        List<String> all = drawn(
                buckets, IntStream.range(0, 40).mapToObj(i -> "uploads" + i).toList());
        assertThat(new HashSet<>(all), hasSize(40));
        assertThat(all, everyItem(matchesPattern("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]")));
        assertThat(
                Stream.of(Bucket.values())
                        .map(kind -> Set.of(kind.after(""), kind.twinAfter("")))
                        .toList(),
                hasItem(Set.of(all.get(0), all.get(1))));
    }

    @Test
    void moreNamesThanKindsStillDiffer() {
        List<String> many = IntStream.range(0, 500).mapToObj(i -> "a/" + i).toList();
        assertThat(new HashSet<>(drawn(names(3, kind -> true), many)), hasSize(500));
    }

    @Test
    void aKindThatTheTargetIsKnownToGetWrongIsNotDrawnNorWhatContainsIt() {
        List<String> all = drawn(names(7, kind -> !Name.PERCENT.isIn(kind)), PLAIN);
        assertThat(all, everyItem(not(containsString("%"))));
        assertThat(all, hasItem(containsString("+")));
    }

    @Test
    void everySecondCandidateIsBelowTheOneBefore() {
        Names names = names(7, kind -> true);
        List<String> found = new ArrayList<>();
        for (int i = 0; i < 6; i++) found.add(names.candidate("p/", found, i));
        for (int i = 1; i < 6; i += 2) assertThat(found.get(i), startsWith(found.get(i - 1) + "/"));
    }

    @Test
    void valuesBeginOrEndAsTheListHasIt() {
        var random = new SplittableRandom(7);
        Set<Integer> seen = new TreeSet<>();
        for (int i = 0; i < 300; i++) {
            byte[] value = new byte[40];
            random.nextBytes(value);
            Awkward.mark(value);
            List<Integer> marks = IntStream.range(0, Awkward.ENDS.size())
                    .filter(e -> isAtAnEnd(Awkward.ENDS.get(e), value))
                    .boxed()
                    .toList();
            assertThat(Arrays.toString(value), marks, is(not(empty())));
            seen.addAll(marks);
        }
        assertThat(seen, hasSize(Awkward.ENDS.size()));
    }

    private static boolean isAtAnEnd(byte[] mark, byte[] value) {
        return Arrays.equals(mark, Arrays.copyOf(value, mark.length))
                || Arrays.equals(mark, Arrays.copyOfRange(value, value.length - mark.length, value.length));
    }
}
