package history.transactions;

import java.util.List;

/**
 * What no order of the transactions explains.
 *
 * @param name what people call it, such as "lost update"
 * @param refuted the weakest level that rules it out; all above do, too
 * @param argument why it is one, line by line
 * @param transactions that it takes
 * @param picture of these: a fragment of HTML that needs nothing else
 */
public record Anomaly(
        String name, Level refuted, List<String> argument, List<Transaction> transactions, String picture) {
    @Override
    public String toString() {
        return name + ":\n" + String.join("\n", argument);
    }
}
