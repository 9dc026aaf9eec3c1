package systems.sql;

import hunt.signals.DiskExcuse;
import java.util.Set;
import java.util.regex.Pattern;
import kit.Counterexample;

/** What the log of one node has said since a disk fault. SQL servers name the error of the call that stops them. */
final class DiskEvidence {
    private static final Pattern DISK_ERROR = Pattern.compile(
            "No space left on device|Input/output error|[Dd]isk (is )?full|(errno:?|error number) (5|28)\\b");

    private boolean namedDiskError;
    private boolean hasExplainedReport;
    private boolean hasUnexplainedReport;

    void read(String line) {
        namedDiskError = namedDiskError || DISK_ERROR.matcher(line).find();
    }

    /** Judges a report of a crash, after the lines around it were {@link #read}. */
    boolean explains(Counterexample report, Set<DiskExcuse> excuses) {
        boolean explained = excuses.stream()
                .anyMatch(excuse -> excuse.explains(report) && (excuse == DiskExcuse.DAMAGE || followsError(report)));
        hasExplainedReport |= explained;
        hasUnexplainedReport |= !explained;
        return explained;
    }

    /** PostgreSQL gives the reason of a PANIC or an assertion in the same line. An abort comes after its reason. */
    private boolean followsError(Counterexample report) {
        String first = report.text().lines().findFirst().orElse("");
        boolean hasOwnReason = first.contains("PANIC:") || first.contains("TRAP:");
        return hasOwnReason ? DISK_ERROR.matcher(first).find() : namedDiskError;
    }

    boolean hasExplainedReport() {
        return hasExplainedReport;
    }

    boolean hasUnexplainedReport() {
        return hasUnexplainedReport;
    }
}
