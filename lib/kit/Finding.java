package kit;

/**
 * One violation that a check found.
 *
 * @param check its full id
 * @param known whether a row of the target's ledger excuses it
 */
public record Finding(String check, Symptom symptom, Result.Failure failure, boolean known) {
    /** The same violation, once an experiment has found its {@linkplain Symptom#calls cause}. */
    public Finding withCause(String calls, boolean isKnown) {
        return new Finding(check, symptom.withCalls(calls), failure, isKnown);
    }
}
