package hunt.keys;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import history.linear.Outcome;
import hunt.keys.LeaseWorkload.AttachKeys;
import hunt.keys.LeaseWorkload.GrantLease;
import hunt.keys.LeaseWorkload.Lease;
import hunt.keys.LeaseWorkload.Present;
import hunt.keys.LeaseWorkload.ReadLeased;
import hunt.keys.LeaseWorkload.RenewLease;
import hunt.keys.LeaseWorkload.RevokeLease;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import workload.Event;
import workload.Op;
import workload.OpHistory;

/** Histories of one lease with the keys a and b. Each step has its time in ms, which is also its revision. */
class LeaseWorkloadTest {
    private static <O, R> Event<O, R> event(long ms, O op, Outcome outcome, R result) {
        return new Event<>(0, "holder1", 1, op, outcome, result, "", ms * 1_000_000, (ms + 1) * 1_000_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5 read; 900 read a b; 1000 read           | ''
        900 read                                  | 999/lease.lasts-its-time
        500 read; 600 revoke                      | 999/lease.lasts-its-time
        500 maybe-revoke; 600 read a b; 700 read  | ''
        800 renew; 1500 read                      | 999/lease.renewal-extends-it
        800 renew; 1800 read                      | ''
        1100 renew; 1500 read                     | ''
        1100 read b                               | 999/lease.keys-go-together
        1100 read; 1200 read a b                  | 999/lease.keys-stay-gone
        500 revoke; 600 read a b                  | 999/lease.keys-stay-gone
        """)
    void aHistoryFailsExactlyItsCheck(String steps, String failed, @TempDir Path folder) {
        var lease = new Lease(
                event(0, new GrantLease(), Outcome.OK, "l"),
                event(10, new AttachKeys("l", List.of("a", "b")), Outcome.OK, 10L),
                0);
        List<Event<? extends Op<?, ?>, ?>> events = new ArrayList<>();
        for (String step : StringUtils.split(steps, ';')) {
            List<String> words = List.of(StringUtils.split(step));
            long ms = Long.parseLong(words.getFirst());
            var present = new Present(ms, Set.copyOf(words.subList(2, words.size())));
            var read = event(ms, new ReadLeased(""), Outcome.OK, present);
            switch (words.get(1)) {
                case "read" -> events.add(read);
                case "renew" -> lease.extend(read, event(ms, new RenewLease("l"), Outcome.OK, true));
                case "revoke" -> events.add(event(ms, new RevokeLease("l"), Outcome.OK, null));
                default -> events.add(event(ms, new RevokeLease("l"), Outcome.UNKNOWN, null));
            }
        }
        Result result = TestCase.run(
                folder, List.of(), c -> LeaseWorkload.checkLeases(c, List.of(lease), new OpHistory(events, true)));
        assertThat(result.verdict(), is(failed.isEmpty() ? Verdict.PASS : Verdict.FAIL));
        assertThat(
                result.checksWith(Verdict.FAIL).stream()
                        .map(Result.CheckResult::id)
                        .collect(Collectors.joining(" ")),
                is(failed));
    }
}
