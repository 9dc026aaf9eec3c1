package history.linear;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What an object may have been at a moment of its history: the sweep goes as far as that, and somebody who looks at it there has to be put in order,
 * too. Moments are numbers of events, see {@link WingGongLowe#inOrder}.
 */
final class PossibleStates extends Steps {
    private static final long SEEN = 1L << 40; // a state that was looked at

    private static final Duration SHORT = Duration.ofMillis(100);

    private final Steps h;
    private final int[] members;
    private final boolean mayRepeat;

    private PossibleStates(Steps h, int[] members, boolean mayRepeat) {
        super(members.length + 1);
        this.h = h;
        this.members = members;
        this.mayRepeat = mayRepeat;
    }

    /**
     * More than it may have been where it takes long to tell.
     *
     * @param moment so many events were over
     * @param without somebody who had not taken effect by then, or -1
     */
    static <S> Set<S> of(ObjectHistory<S, ?, ?> h, int moment, int without, Meter meter) {
        try {
            return of(h, moment, without, false, new Meter(meter.rest(SHORT)));
        } catch (Meter.Exhausted e) {
            return of(h, moment, without, true, meter);
        }
    }

    private static <S> Set<S> of(ObjectHistory<S, ?, ?> h, int moment, int without, boolean mayRepeat, Meter meter) {
        int[] events = WingGongLowe.inOrder(h);
        int[] called = IntStream.range(0, moment)
                .filter(at -> (events[at] & 1) == 1)
                .map(at -> events[at] >> 1)
                .filter(i -> i != without)
                .toArray();
        var glimpse = new PossibleStates(h, called, mayRepeat);
        Arrays.fill(glimpse.ends, Long.MAX_VALUE);
        for (int at = 0; at < moment; at++) {
            int i = Arrays.binarySearch(called, events[at] - 1 >> 1);
            if (i >= 0 && (events[at] & 1) == 1) glimpse.calls[i] = at;
            else if (i >= 0) glimpse.ends[i] = at;
        }
        glimpse.calls[called.length] = glimpse.ends[called.length] = moment;
        var sweep = new Sweep(glimpse, meter);
        Set<S> possible = new LinkedHashSet<>();
        if (sweep.impossibleEnd() < 0) sweep.states().forEach(state -> possible.addAll(h.possible(state - SEEN)));
        return possible;
    }

    @Override
    long next(int i, long state) {
        if (state >= SEEN) return ILLEGAL;
        return i == members.length ? state + SEEN : h.next(members[i], state);
    }

    @Override
    Outlook outlook() {
        Outlook outlook = h.outlook();
        return new Outlook() {
            @Override
            Object effect(int i) {
                return outlook.effect(members[i]);
            }

            @Override
            int mostRepeats() {
                return mayRepeat ? outlook.mostRepeats() : 0;
            }
        };
    }
}
