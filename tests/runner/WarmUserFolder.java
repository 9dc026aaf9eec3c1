package runner;

import java.io.IOException;
import java.nio.file.Files;
import kit.ChildProcess.Said;
import kit.Unchecked;
import org.apache.commons.lang3.StringUtils;

/**
 * A user's folder whose runner and workers stay for the next command and the next test, as a user's daemon does. Its
 * name has a space. Closing it empties it.
 */
public final class WarmUserFolder extends UserFolder implements AutoCloseable {
    private static final Premises.Pool POOL = new Premises.Pool("casebook user-");

    /** For a run that hangs, not for a slow machine. */
    private static final int RUN_LIMIT_SECONDS = 900;

    private final Premises premises;

    private WarmUserFolder(Premises premises) {
        super(premises.root);
        this.premises = premises;
    }

    public static WarmUserFolder take() {
        return new WarmUserFolder(Unchecked.get(POOL::take));
    }

    @Override
    public Said execute(String words) throws IOException {
        ProcessBuilder jvm = jvm(RunAllAgain.class).redirectError(ProcessBuilder.Redirect.INHERIT);
        int exitCode = Unchecked.get(
                "no result of '" + words + "'", () -> premises.run(jvm, RUN_LIMIT_SECONDS, StringUtils.split(words)));
        return new Said(exitCode, Files.readString(path().resolve(RunAllAgain.OUTPUT)));
    }

    @Override
    public void close() {
        premises.leave();
    }
}
