package kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commit that a collection was made from. It is read at run time, so that a commit causes no rebuild.
 *
 * @param mark empty, {@link #MODIFIED} or {@link #UNVERIFIED}
 */
public record BuildCommit(String hash, String mark) {
    /** The files differ from the commit. */
    static final String MODIFIED = ".modified";

    /** Git was not available to compare the files with the commit. */
    static final String UNVERIFIED = ".unverified";

    static final String HASH = "[0-9a-f]{40,64}";

    /** In a checkout it holds a placeholder, which {@code git archive} expands. */
    private static final String STAMP_FILE = ".build-commit";

    private static final Pattern STAMP = Pattern.compile("(" + HASH + ")(|\\.[a-z]+)\\s*");
    private static final int SHOWN_DIGITS = 8;

    /** A stamp comes first: a repository that holds an unpacked archive is the user's own. */
    static Optional<BuildCommit> of(Path root) {
        Matcher stamp = STAMP.matcher(TextFile.orEmpty(root.resolve(STAMP_FILE)));
        if (stamp.matches()) return Optional.of(new BuildCommit(stamp.group(1), stamp.group(2)));
        return new GitCheckout(root).commit();
    }

    /** Records the commit of a collection, if it is known, in a copy of it. */
    public static void stamp(Path original, Path copy) throws IOException {
        Optional<BuildCommit> commit = of(original);
        if (commit.isPresent())
            Files.writeString(copy.resolve(STAMP_FILE), commit.get().hash + commit.get().mark + "\n");
    }

    /** The build metadata of a semantic version, such as {@code +0123abcd.modified}. */
    String versionSuffix() {
        return "+" + hash.substring(0, SHOWN_DIGITS) + mark;
    }
}
