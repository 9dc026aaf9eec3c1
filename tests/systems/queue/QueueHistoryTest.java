package systems.queue;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static systems.queue.QueueHistory.Step.*;

import driver.QueueServer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import systems.own.Call;
import systems.queue.QueueHistory.Step;

/** Each rule names what breaks it, and excuses what a request without an answer may have done. */
class QueueHistoryTest {
    private final QueueHistory history = new QueueHistory();
    private long now;

    private void add(String body, Step... steps) {
        for (Step step : steps) history.add("q", body, step, new Call("c1", step + " " + body, ++now, ++now));
    }

    @Test
    void aMessageIsOwedUntilAConsumerTriesToAcknowledgeIt() {
        add("acked", CONFIRMED, DELIVERED, ACKED);
        add("perhaps-acked", CONFIRMED, DELIVERED, PERHAPS_ACKED);
        add("perhaps-sent", PERHAPS_SENT);
        add("unseen", CONFIRMED);
        add("returned", CONFIRMED, DELIVERED, GIVEN_BACK);
        assertThat(
                history.lostOutside(Set.of()), contains(containsString("unseen was"), containsString("returned was")));
        assertThat(history.owedCount("q"), is(2));
        assertThat(history.lostOutside(Set.of("q")), is(List.of()));
    }

    @Test
    void aLossIsTiedToACutOnlyIfNoDeliveryFollowed() {
        add("stranded", CONFIRMED, DELIVERED, CUT_OFF);
        add("later", CONFIRMED, DELIVERED, CUT_OFF, REDELIVERED, GIVEN_BACK);
        assertThat(
                history.lostOutside(Set.of()),
                contains(
                        containsString("stranded did not come again after its consumer was cut off"),
                        containsString("later was confirmed and never acknowledged")));
    }

    @Test
    void aMarkerIsKnownByItsOriginAndALargeBodyByAllItsBytes() {
        String marker = history.newMarker();
        add(marker, DELIVERED);
        add(marker + "x", DELIVERED);
        add(".".repeat(999) + "a", CONFIRMED, DELIVERED);
        add(".".repeat(999) + "b", DELIVERED);
        assertThat(history.invented(), contains(containsString(marker + "x"), containsString("..b")));
    }

    @Test
    void onlyWhatWasRefusedOrNeverSentIsInvented() {
        add("late", PERHAPS_SENT, DELIVERED);
        add("quick", DELIVERED, CONFIRMED);
        add("refused", REFUSED, DELIVERED);
        add("foreign", REDELIVERED);
        assertThat(history.invented(), contains(containsString("refused was"), containsString("foreign was")));
    }

    @Test
    void aRepeatNeedsACertainAcknowledgementAndNoMark() {
        add("marked", CONFIRMED, DELIVERED, ACKED, REDELIVERED);
        add("uncertain", CONFIRMED, DELIVERED, PERHAPS_ACKED, DELIVERED, ACKED);
        add("unmarked", CONFIRMED, DELIVERED, ACKED, DELIVERED);
        assertThat(history.repeated(), contains(containsString("unmarked was")));
    }

    @Test
    void aSecondConsumerMayGetWhatWasGivenBackOrHeldTooLong() {
        add("returned", CONFIRMED, DELIVERED, GIVEN_BACK, REDELIVERED);
        add("both", CONFIRMED, DELIVERED, DELIVERED);
        add("slow", CONFIRMED, DELIVERED);
        now += QueueServer.HOLD.toNanos();
        add("slow", REDELIVERED);
        assertThat(history.shared(), contains(containsString("both was")));
    }

    @Test
    void onlyFirstDeliveriesOfConfirmedMessagesKeepTheOrder() {
        add("uncertain", PERHAPS_SENT);
        List.of("again", "first", "second").forEach(body -> add(body, CONFIRMED));
        List.of("second", "first", "uncertain").forEach(body -> add(body, DELIVERED));
        add("again", REDELIVERED);
        assertThat(
                history.overtaken("q"),
                contains(stringContainsInOrder(
                        "CONFIRMED first", "CONFIRMED second", "DELIVERED second", "DELIVERED first")));
    }
}
