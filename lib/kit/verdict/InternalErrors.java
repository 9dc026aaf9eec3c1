package kit.verdict;

import java.nio.file.Files;
import java.nio.file.Path;
import kit.TextFile;
import kit.Unchecked;
import kit.text.MaskedFiles;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Errors of Casebook that arise around a case, while that has no open log. */
public final class InternalErrors {
    private InternalErrors() {}

    /** Adds the stack trace to the case's log. Returns the frame for the message, as {@link CaseStack#inKit}. */
    public static String keep(Throwable error, Path caseFolder) {
        Unchecked.quietly(() -> {
            Path log = Files.createDirectories(caseFolder).resolve("case.log");
            MaskedFiles.write(log, TextFile.orEmpty(log) + ExceptionUtils.getStackTrace(error));
        });
        return CaseStack.inKit(error);
    }
}
