package systems.engine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.closeTo;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import search.Choices;
import search.Dice;
import systems.engine.Connection.Features;
import workload.LoadShape;

class MixTest {
    @Test
    void aFastLibraryIsReopenedAtTheChosenRate() {
        assertThat(uptimes("often", 1).getAverage(), closeTo(40, 4));
    }

    @Test
    void aSlowLibraryStaysOpenAboutAsLongAsItTookToOpen() {
        assertThat(uptimes("often", 2000).getAverage(), closeTo(2000, 200));
    }

    @Test
    void aRoundWithoutReopeningNeverCloses() {
        assertThat(uptimes("never", 2000).getMin(), is(Long.MAX_VALUE));
    }

    private static LongSummaryStatistics uptimes(String rate, int openingMs) {
        var dice = new Dice(1);
        var choices = Choices.fixed(Map.of("reopen-rate", rate));
        var mix = new Mix(choices, LoadShape.LIGHT, dice, 60, Set.of(), new Features(List.of(), List.of()));
        return LongStream.generate(() -> mix.uptimeMs(dice, openingMs))
                .limit(1000)
                .summaryStatistics();
    }
}
