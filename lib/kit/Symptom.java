package kit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import kit.text.Excerpt;
import kit.text.Secrets;

/**
 * What a failed check saw, as data. Ledgers, shrinking, the corpus and bisection compare this, and never a message.
 * A part that does not apply is empty.
 *
 * @param anomaly a stable name without variable parts, such as {@code stale read}
 * @param key the key, row, partition or object that shows it
 * @param node the name or number of the node that shows it
 * @param cause the server's own words, such as a panic or the root cause of an error
 * @param calls the cause that experiments have found, such as {@code torn write of data-#}
 */
public record Symptom(
        String anomaly,
        String key,
        String node,
        String cause,
        Family family,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String calls) {
    public static final Symptom NONE = of("");
    /** Comes before the callers in {@link #calls}. */
    public static final String IN_CODE = " in ";

    public Symptom(String anomaly, String key, String node, String cause, Family family) {
        this(anomaly, key, node, cause, family, "");
    }

    /** One bug shows as any anomaly of its family, under several checks, depending on the data that it hits. */
    public enum Family {
        NONE,
        INCONSISTENT_KEYS,
        WRONG_DATA_AFTER_A_CRASH,
        BROKEN_ISOLATION
    }

    /** A value that knows its symptom when a check of it fails. */
    public interface Source {
        Symptom symptom();

        /** Independent violations in it, as values of its own type. A ledger has to excuse each. */
        default List<? extends Source> parts() {
            return List.of(this);
        }
    }

    public static Symptom of(String anomaly) {
        return new Symptom(anomaly, "", "", "", Family.NONE);
    }

    public Symptom atKey(Object name) {
        return new Symptom(anomaly, String.valueOf(name), node, cause, family, calls);
    }

    public Symptom onNode(Object name) {
        return new Symptom(anomaly, key, String.valueOf(name), cause, family, calls);
    }

    public Symptom causedBy(String message) {
        return new Symptom(anomaly, key, node, message, family, calls);
    }

    public Symptom withCalls(String signature) {
        return new Symptom(anomaly, key, node, cause, family, signature);
    }

    /** Whether its calls end with their callers. Otherwise they fit any code that makes such calls on such a file. */
    public boolean namesCode() {
        return calls.contains(IN_CODE);
    }

    public Symptom in(Family related) {
        return new Symptom(anomaly, key, node, cause, related, calls);
    }

    /** The counterexample with this text for readers. */
    public Counterexample shownBy(String text) {
        return new Counterexample(this, text);
    }

    Symptom masked() {
        return new Symptom(
                Secrets.maskIdentifier(anomaly),
                Secrets.mask(key),
                node,
                Excerpt.of(cause),
                family,
                Secrets.mask(calls));
    }
}
