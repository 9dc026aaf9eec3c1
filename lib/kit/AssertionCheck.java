package kit;

import kit.verdict.Diagnosis;

/** Lets searches treat the assertions of JUnit, Hamcrest or AssertJ as a check. */
public final class AssertionCheck {
    private static final String CHECK = "assertions.hold";

    private AssertionCheck() {}

    /** Declares that the case checks by assertions. These leave no trace when they hold. */
    public static void areUsedBy(Case c) {
        c.run.usesAssertions = true;
    }

    /** Does the work. A failed assertion stops it, as a failed {@link Case#require} would. */
    public static void asCheck(Case c, Case.Work work) throws Exception {
        try {
            work.run();
        } catch (AssertionError e) {
            throw fail(c, e);
        }
        if (c.run.usesAssertions) c.run.passed(CHECK, Claim.MUST);
    }

    /** Records a failed assertion, and returns the exception that stops the work. */
    public static CheckFailed fail(Case c, AssertionError error) {
        ClientThreads.reportMissingLibrary(error);
        String message = error.getMessage() == null ? error.toString() : error.getMessage();
        c.run.failed(CHECK, new Mismatch("the assertions of the test hold", message), Claim.MUST, Diagnosis.WRONG);
        return new CheckFailed(CHECK);
    }
}
