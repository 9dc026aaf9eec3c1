package kit.verdict;

/** Whether a lack of memory on the machine explains the failure of a case. Any thread may report to it. */
public final class MemoryShortage {
    public static final String WORDS = "the machine ran short of memory, which could explain this: retry with more";

    private volatile boolean ranShort;
    private volatile boolean nodeWasKilled;
    private volatile boolean causeWasFound;

    public void ranShort() {
        ranShort = true;
    }

    /** A node has died of a SIGKILL that Casebook did not send. */
    public void nodeWasKilled() {
        nodeWasKilled = true;
    }

    /** A node of this case has used up the resource, which is a finding. */
    public void causeWasFound() {
        causeWasFound = true;
    }

    /** Wrong data stays a failure, unless the kernel has also killed a node. */
    public boolean explainsFailure(boolean violatesSafety) {
        return ranShort && !causeWasFound && (nodeWasKilled || !violatesSafety);
    }
}
