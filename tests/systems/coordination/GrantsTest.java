package systems.coordination;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.api.Test;
import systems.own.Call;

/** The rules blame only what no timing of the requests explains. */
class GrantsTest {
    private final Grants grants = new Grants();

    private static Call by(String client, long asked, long answered) {
        return new Call(client, "", asked, answered);
    }

    @Test
    void aGrantMayComeBeforeTheAnswerToAReleaseButNotBeforeItsRequest() {
        grants.held("job", by("c1", 0, 1), by("c1", 5, 9));
        grants.held("job", by("c2", 2, 6), by("c2", 20, 21));
        assertThat(grants.moreHoldersThan(1, "job"), is(empty()));
        grants.held("job", by("c3", 10, 11), by("c3", 12, 13));
        assertThat(grants.moreHoldersThan(1, "job"), contains(allOf(containsString("c2"), containsString("c3"))));
        assertThat(grants.moreHoldersThan(2, "job"), is(empty()));
    }

    @Test
    void tokensGrowFromOneGrantToALaterOneOfTheSameLock() {
        grants.token("job", 8, by("quick", 2, 3));
        grants.token("job", 7, by("delayed", 0, 9));
        grants.token("other", 1, by("apart", 10, 11));
        assertThat(grants.fallingTokens(), is(empty()));
        grants.token("job", 7, by("same", 1, 10));
        grants.token("job", 6, by("lower", 12, 13));
        assertThat(grants.fallingTokens(), contains(containsString("by same"), containsString("by lower")));
    }

    @Test
    void oneFallingTokenIsFoundAmongThoseOfASaturatedRound() {
        for (long i = 1; i <= 100_000; i++) grants.token("job", 2 * i, by("c1", 10 * i, 10 * i + 1));
        grants.token("job", 99_999, by("stale", 500_002, 900_005));
        assertThat(grants.fallingTokens(), contains(containsString("by stale")));
    }

    @Test
    void idsMayFallButNotRepeat() {
        grants.id(2, by("c1", 0, 1));
        grants.id(1, by("c2", 2, 3));
        grants.id(2, by("c3", 4, 5));
        assertThat(grants.repeatedIds(), contains(allOf(containsString("c1"), containsString("c3"))));
    }
}
