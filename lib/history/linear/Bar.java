package history.linear;

import java.util.List;
import java.util.Locale;

/**
 * An operation as it is drawn.
 *
 * @param text what was asked and answered
 * @param who asked, and where
 * @param kind a class of the style: read, write, delete
 * @param endNanos {@link Long#MAX_VALUE} of one whose outcome is unknown
 */
record Bar(String text, String who, String kind, long callNanos, long endNanos) {

    static List<Bar> of(List<Operation> operations) {
        boolean oneKey = operations.stream().map(Operation::key).distinct().count() == 1;
        return operations.stream()
                .map(o -> new Bar(
                        o.action() + (o.ok() ? o.answer().shown(o.action()) : " (outcome unknown)"),
                        o.client() + " on " + o.node() + (oneKey ? "" : ", " + Quoted.of(o.key())),
                        kind(o),
                        o.callNanos(),
                        o.endNanos()))
                .toList();
    }

    private static String kind(Operation o) {
        return o.action().reads() ? "read" : o.action() instanceof Action.Delete ? "delete" : "write";
    }

    boolean ended() {
        return endNanos != Long.MAX_VALUE;
    }

    /** The letter by which an argument names the operation at this place. */
    static String label(int i) {
        return (char) ('A' + i % 26) + (i < 26 ? "" : "" + i / 26);
    }

    /** Call and end in milliseconds since the start. */
    String times(long startNanos) {
        return ms(callNanos - startNanos) + " – " + (ended() ? ms(endNanos - startNanos) : "?");
    }

    private static String ms(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e6);
    }
}
