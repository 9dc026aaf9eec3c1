package hunt.keys;

import history.linear.Operation;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Words an anomaly of one key: its name, the operations as A, B and so on, and the conclusion. */
final class Counterexample {
    private Counterexample() {}

    static String of(String anomaly, List<Operation> operations, String conclusion) {
        return of(anomaly, operations, conclusion, Operation::text);
    }

    static String of(
            String anomaly, List<Operation> operations, String conclusion, Function<Operation, String> describe) {
        long start = operations.stream().mapToLong(Operation::callNanos).min().orElseThrow();
        var text = new StringBuilder(anomaly + " of " + operations.getFirst().key() + ":");
        char letter = 'A';
        for (Operation o : operations) {
            text.append(String.format(
                    Locale.ROOT, "\n  %c  at %.1f ms  %s", letter++, (o.callNanos() - start) / 1e6, describe.apply(o)));
        }
        return text + "\n  " + conclusion;
    }
}
