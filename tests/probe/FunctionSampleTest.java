package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FunctionSampleTest {
    private static final List<String> FUNCTIONS =
            IntStream.range(0, 100).mapToObj(i -> "f" + i).toList();

    @Test
    void aSmallerSampleOfTheSameSeedIsASubset() {
        List<String> first = new FunctionSample(16, 7).of(FUNCTIONS).subList(0, 4);
        assertThat(new FunctionSample(4, 7).of(FUNCTIONS.reversed()), is(first));
        assertThat(new FunctionSample(4, 8).of(FUNCTIONS), is(not(first)));
    }

    @Test
    void otherWordsAreNames() {
        assertThat(FunctionSample.parse("16@7"), is(Optional.of(new FunctionSample(16, 7))));
        for (String word : List.of("0@7", "16", "memcpy@2", "1@99999999999"))
            assertThat(word, FunctionSample.parse(word), is(Optional.empty()));
    }
}
