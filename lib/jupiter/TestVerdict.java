package jupiter;

import java.nio.file.Path;
import kit.Result;
import kit.SetupError;
import kit.Verdict;
import kit.cli.FailureText;
import kit.cli.Ink;
import kit.text.Secrets;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Turns the verdict of a case into that of a test. */
final class TestVerdict {
    private TestVerdict() {}

    /** Returns only for a good verdict. The cause may be null. */
    static void report(Result result, String again, Path run, Throwable cause) {
        if (result.verdict() == Verdict.SKIP) throw new TestAbortedException(Secrets.mask(result.reason()));
        if (result.verdict().good()) return;
        String message = result.verdict() + " " + result.name() + ": " + result.reason() + "\n"
                + String.join("\n", FailureText.of(result, again, new Ink(false))) + "\n    report   "
                + run.resolve("report.html").toUri();
        if (result.verdict() == Verdict.ERROR) throw new SetupError(message, MaskedException.of(cause));
        throw new AssertionFailedError(Secrets.mask(message), MaskedException.of(cause));
    }
}
