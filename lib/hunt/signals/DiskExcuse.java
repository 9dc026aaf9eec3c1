package hunt.signals;

import fault.kinds.FaultKind;
import fault.kinds.Trait;
import java.util.regex.Pattern;
import kit.Counterexample;

/** The kinds of crash that a disk fault explains. */
public enum DiskExcuse {
    /** A call fails. The server may stop on purpose, by a panic, an abort or a failed assertion. */
    FAILED_CALL,
    /** Wrong bytes in a file can also lead a server to a wrong address or index. */
    DAMAGE;

    private static final Pattern DATA_RACE = Pattern.compile("DATA RACE|ThreadSanitizer");
    /** SIGBUS is not among them, since that is how a mapped file reports a disk error. */
    private static final Pattern MEMORY_FAULT =
            Pattern.compile("Sanitizer|runtime error: |signal:? (4|8|11)\\b|\\bSIG(ILL|FPE|SEGV)\\b");

    private static final int LINES_WITH_THE_CAUSE = 3;

    public static DiskExcuse of(FaultKind kind) {
        return kind.has(Trait.DAMAGES_NODE) ? DAMAGE : FAILED_CALL;
    }

    public boolean explains(Counterexample report) {
        return report.text()
                .lines()
                .limit(LINES_WITH_THE_CAUSE)
                .noneMatch(line -> DATA_RACE.matcher(line).find()
                        || (this == FAILED_CALL && MEMORY_FAULT.matcher(line).find()));
    }
}
