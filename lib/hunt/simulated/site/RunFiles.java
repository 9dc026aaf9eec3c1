package hunt.simulated.site;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.Leftovers;
import kit.Unchecked;
import kit.text.MaskedFiles;

/** Copies a case's folder out of the sandbox. It masks secrets, and replaces the inner run folder by the outer one. */
record RunFiles(Path outerRun) {
    private static final long LARGEST_TEXT_BYTES = 64 << 20;
    private static final Pattern CASE_FILE = Pattern.compile(InnerJvm.RUN_FOLDER + "(/[^/\\s\"]+/(nodes/|data/)?)");
    /** The folder for large files with unmasked secrets, which reports and CI leave out. */
    static final String DATA = "data";

    String translate(String text) {
        return text.replace(InnerJvm.RUN_FOLDER.toString(), outerRun.toString());
    }

    /** Gives the paths in a report the names that the files of this run get. */
    String translateJson(String json, String run) {
        String outer = new String(JsonStringEncoder.getInstance().quoteAsString(outerRun.toString()));
        return CASE_FILE.matcher(json).replaceAll(Matcher.quoteReplacement(outer) + "$1" + run + "-");
    }

    /** Copies a folder with the names that it has. */
    void copy(Path from, Path to) throws IOException {
        copy(from, to, UnaryOperator.identity());
    }

    /** The path below a case's folder with the name of a hunt's run, so that the files of many runs can lie there. */
    static Path ofRun(String run, Path path) {
        return Path.of(path.toString().replaceFirst("^(?!(nodes|data)?$)(nodes/|data/)?", "$0" + run + "-"));
    }

    /** Sockets and pipes are left out, and so is server data that cannot be read. */
    void copy(Path from, Path to, UnaryOperator<Path> rename) throws IOException {
        for (Path source : Leftovers.tree(from).toList()) {
            Path name = from.relativize(source);
            Path target = to.resolve(rename.apply(name));
            boolean isFile = Files.isRegularFile(source, LinkOption.NOFOLLOW_LINKS);
            if (Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) Files.createDirectories(target);
            else if (isFile && !name.startsWith(DATA)) copyMasked(source, target);
            else if (isFile || Files.isSymbolicLink(source))
                Unchecked.quietly(() -> Files.copy(source, target, LinkOption.NOFOLLOW_LINKS));
        }
    }

    private void copyMasked(Path source, Path target) throws IOException {
        try (var out = MaskedFiles.open(target)) {
            if (Files.size(source) <= LARGEST_TEXT_BYTES) out.write(translated(source));
            else Files.copy(source, out);
        }
    }

    /** Latin-1 keeps all bytes of a log that is not valid UTF-8. */
    private byte[] translated(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (text.indexOf('\0') >= 0) return bytes;
        byte[] path = file.toString().endsWith(".json")
                ? JsonStringEncoder.getInstance().quoteAsUTF8(outerRun.toString())
                : outerRun.toString().getBytes(StandardCharsets.UTF_8);
        return text.replace(InnerJvm.RUN_FOLDER.toString(), new String(path, StandardCharsets.ISO_8859_1))
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
