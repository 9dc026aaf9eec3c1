package kit.cli;

import java.nio.file.Path;
import kit.Header;
import kit.Repository;
import kit.Unchecked;
import kit.UsageError;
import org.apache.commons.lang3.StringUtils;

/** Commands as the user types them where he stands, so that what a message names can be pasted. */
public final class CommandText {
    private static final String RUNNER = "run_all.java";
    private static final String INSTALLED = System.getenv("CASEBOOK_COMMAND");

    private CommandText() {}

    /** A script of the collection, such as {@code run_all.java}. */
    public static String script(String name) {
        if (INSTALLED != null && name.equals(RUNNER)) return INSTALLED;
        Repository repository = Unchecked.orElse(null, UsageError.class, Repository::find);
        if (repository == null || !repository.isElsewhere()) return "./jbang " + quoted(name);
        return quoted(repository.jbang().toString()) + " "
                + quoted(repository.root().resolve(name).toString());
    }

    /** A subcommand with its arguments, such as {@code why}. */
    public static String command(String words) {
        return script(RUNNER) + " " + words;
    }

    /** One case alone. */
    public static String aCase(Path file, boolean isOwn) {
        if (isOwn || (file.isAbsolute() && !file.getParent().endsWith("cases")))
            return script(RUNNER) + " "
                    + quoted(Repository.find().shown(file.toAbsolutePath()).toString());
        return INSTALLED == null ? script("cases/" + file.getFileName()) : INSTALLED + " " + Header.nameOf(file);
    }

    /** For a shell, where it needs that. */
    public static String quoted(String word) {
        return word.matches("[\\w./:=@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** A file or folder of a run. */
    public static Path path(Path file) {
        Path here = Path.of("").toAbsolutePath();
        return file.startsWith(here) ? here.relativize(file) : file;
    }

    /** Levenshtein distance. */
    @SuppressWarnings("deprecation") // in favour of a library that is not here
    public static int edits(String a, String b) {
        return StringUtils.getLevenshteinDistance(a, b);
    }
}
