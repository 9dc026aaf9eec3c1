package history.linear;

import static history.linear.KeyHistory.CAS;
import static history.linear.KeyHistory.DELETE;
import static history.linear.KeyHistory.GET;
import static history.linear.KeyHistory.NO;
import static history.linear.KeyHistory.PUT_IF;
import static history.linear.KeyHistory.UNTOLD;
import static history.linear.KeyHistory.YES;

import org.apache.commons.lang3.ArrayFill;

/** The outlook on one key. All moments are ends of those who ask. */
final class KeyOutlook extends Outlook {
    private final KeyHistory h;
    /** The state that stands for all that make a difference to nobody any more: there is something, of no value and version that is asked for. */
    private final long anything;
    /** By value: the last one to which it makes a difference whether just this one is there. */
    private final long[] lastLook;
    /** By version, likewise, and the last who depends on one of which nobody tells the value. */
    private final long[] lastVersionLook;

    private long lastAnyVersionLook = Long.MIN_VALUE;
    /** The last condition that did not hold, and the last delete that removed a value. */
    private long lastRefusal = Long.MIN_VALUE;

    private long lastRemoval = Long.MIN_VALUE;
    /** By value: when the last one that must find it is called, and ends. */
    private final long[] lastNeedCall;

    private final long[] lastNeedEnd;
    /** By value: how many operations write it; one of unknown outcome, which may be tried twice ({@link Repeats}), is two. */
    private final int[] writers;

    KeyOutlook(KeyHistory h) {
        this.h = h;
        anything = KeyHistory.state(h.valueCount(), h.versionCount());
        lastLook = ArrayFill.fill(new long[h.valueCount()], Long.MIN_VALUE);
        lastVersionLook = ArrayFill.fill(new long[h.versionCount()], Long.MIN_VALUE);
        lastNeedCall = ArrayFill.fill(new long[h.valueCount()], Long.MIN_VALUE);
        lastNeedEnd = ArrayFill.fill(new long[h.valueCount()], Long.MIN_VALUE);
        writers = new int[h.valueCount()];
        for (int i = 0; i < h.size(); i++) {
            boolean conditional = h.kinds[i] == CAS || h.kinds[i] == PUT_IF;
            if (conditional && h.flags[i] == NO) lastRefusal = Math.max(lastRefusal, h.ends[i]);
            if (h.kinds[i] == DELETE && h.flags[i] == YES) lastRemoval = Math.max(lastRemoval, h.ends[i]);
            if (h.kinds[i] == PUT_IF && h.expected[i] != 0) lookAtVersion(h.expected[i], h.ends[i]);
            else if (conditional) look(h.expected[i], i, h.flags[i] == YES);
            else if (h.kinds[i] == GET || h.kinds[i] == DELETE && h.flags[i] != UNTOLD)
                look(h.values[i], i, h.kinds[i] == GET || h.flags[i] == NO);
            if (h.kinds[i] != GET && h.kinds[i] != DELETE) writers[h.values[i]] += h.required(i) ? 1 : 2;
        }
    }

    private void look(int value, int i, boolean needs) {
        lastLook[value] = Math.max(lastLook[value], h.ends[i]);
        if (!needs) return;
        lastNeedCall[value] = Math.max(lastNeedCall[value], h.calls[i]);
        lastNeedEnd[value] = Math.max(lastNeedEnd[value], h.ends[i]);
    }

    private void lookAtVersion(int version, long end) {
        lastVersionLook[version] = Math.max(lastVersionLook[version], end);
        if (h.tells(version)) lastLook[h.told[version]] = Math.max(lastLook[h.told[version]], end);
        else lastAnyVersionLook = Math.max(lastAnyVersionLook, end);
    }

    /** Values that nobody asks for are equal. */
    @Override
    Object effect(int i) {
        boolean matters = matters(h.written(i), h.calls[i]);
        if (!matters && lastRefusal < h.calls[i] && lastRemoval < h.calls[i]) return null;
        return h.kinds[i] + " " + h.expected[i] + " " + (matters ? h.values[i] + " " + h.versions[i] : "any");
    }

    /** A key has no more states than were written. */
    @Override
    int mostRepeats() {
        return Integer.MAX_VALUE;
    }

    @Override
    long simplified(long state, long nanos) {
        return state == KeyHistory.ILLEGAL || state == anything || matters(state, nanos) ? state : anything;
    }

    @Override
    boolean asGood(long better, long worse, long nanos) {
        return better == worse
                || worse == anything && lastRefusal < nanos && (better != KeyHistory.ABSENT || lastRemoval < nanos);
    }

    /** Whether it makes a difference to anybody who ends at this moment or later that just this state is there. */
    private boolean matters(long state, long nanos) {
        if (lastLook[KeyHistory.value(state)] >= nanos) return true;
        if (state == KeyHistory.ABSENT) return false;
        int version = KeyHistory.version(state);
        return (version == KeyHistory.UNBOUND ? lastAnyVersionLook : lastVersionLook[version]) >= nanos;
    }

    @Override
    boolean mustStay(long state, long next, long nanos) {
        int value = KeyHistory.value(state);
        return state != anything
                && KeyHistory.value(next) != value
                && writers[value] == 1
                && value != 0
                && lastNeedCall[value] > nanos;
    }

    @Override
    boolean mustBeWritten(int i, long nanos) {
        return writers[h.values[i]] == 1 && h.values[i] != 0 && lastNeedEnd[h.values[i]] > nanos;
    }
}
