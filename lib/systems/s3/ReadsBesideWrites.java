package systems.s3;

import history.linear.History;
import history.linear.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * A history as Amazon's promise has it: a GET that begins while the object is written gives the old or the new data, also where
 * another one gave the new data already (docs.aws.amazon.com/AmazonS3/latest/userguide/Welcome.html#ConsistencyModel). So such a
 * GET may take effect from the beginning of these writes on, but after every write that had been answered.
 */
final class ReadsBesideWrites {
    private ReadsBesideWrites() {}

    static History allowed(History history) {
        List<Operation> all = new ArrayList<>();
        for (List<Operation> key : history.byKey().values()) {
            List<Operation> writes =
                    key.stream().filter(ReadsBesideWrites::mayWrite).toList();
            for (Operation o : key) all.add(o.action().reads() ? earlier(o, writes) : o);
        }
        return new History(all);
    }

    private static boolean mayWrite(Operation o) {
        return !o.action().reads()
                && !(o.ok() && Boolean.FALSE.equals(o.answer().flag()));
    }

    private static Operation earlier(Operation get, List<Operation> writes) {
        long answered = writes.stream()
                .filter(w -> w.before(get))
                .mapToLong(w -> w.endNanos() + 1)
                .max()
                .orElse(Long.MIN_VALUE);
        long begun = writes.stream()
                .filter(w -> !w.before(get))
                .mapToLong(Operation::callNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        return new Operation(
                get.number(),
                get.client(),
                get.node(),
                get.key(),
                get.batch(),
                get.action(),
                get.outcome(),
                get.answer(),
                Math.min(get.callNanos(), Math.max(answered, begun)),
                get.returnNanos());
    }
}
