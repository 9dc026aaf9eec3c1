package hunt.execution;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.matchesPattern;

import driver.Told;
import org.junit.jupiter.api.Test;

class EventLogTest {
    @Test
    void eachNodeHasItsLatestStatus() {
        var events = new EventLog();
        events.answered(2, Told.leader(1).inTerm(3).applied(40));
        events.answered(2, Told.noLeader().inTerm(4).applied(41));
        events.answered(1, Told.leader(1).inTerm(3).applied(65));
        assertThat(
                events.statusesAt(System.currentTimeMillis() + 600_000).stream()
                        .map(it -> it.source() + " " + it.text())
                        .toList(),
                contains(
                        matchesPattern("n1 in term 3, leads, at position 65 for the last 6\\d\\d\\.\\d s; .*"),
                        matchesPattern("n2 in term 4, knows no leader, at position 41 .*")));
    }
}
