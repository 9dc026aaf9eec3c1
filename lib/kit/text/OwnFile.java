package kit.text;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import kit.TextFile;
import kit.UsageError;

/** Guards a file with a common name that a command writes into a folder of the user's choice. */
public final class OwnFile {
    private OwnFile() {}

    /** Throws a {@link UsageError} if the file exists and lacks the text by which we know our own. */
    public static void require(Path file, String mark, String flag) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                && !TextFile.orEmpty(file).contains(mark))
            throw new UsageError(
                    file + " was not written by this command: move it, or give " + flag + " another folder");
    }
}
