package kit.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import kit.FileKinds;
import kit.TextFile;
import kit.text.SecretIndex.Scope;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.StringUtils;

/** Copies files into an archive without their secrets, but so that they still work. All other bytes stay. */
public final class SecretCopies {
    /** A block of PEM, up to its end or to the end of the file. */
    public static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*-----|$)");

    /** Unlike stars, it is a valid value in YAML and in a shell, on which a server and its client still agree. */
    public static final String PLACEHOLDER = "MASKED_SECRET";

    private static final String OPTION = "--(?!no-)[a-z0-9-]*(?:secret|password|token)(?:-access)?(?:-key)?";
    private static final String SEPARATOR = "(?:=|\\h+|,\\h*|\\s+- )";
    private static final String BARE = "(?![%<@-])[^\\s\"'`{$,;)\\]\\\\]{6,}+(?![{$])";
    private static final String QUOTED = "(?![%<@$+).,;\\s-])[^\"'{\\n\\\\]{6,}+(?=[\"'])";

    /** Secrets that a text spells out after the first group. A placeholder or a variable is none. */
    private static final List<Pattern> WRITTEN_SECRETS = List.of(
            Pattern.compile("(" + OPTION + SEPARATOR + ")" + BARE),
            Pattern.compile("(" + OPTION + "(?:" + SEPARATOR + "|[\"'],\\s*)[\"'])" + QUOTED),
            Pattern.compile("(://[^\\s/@:\"']*:)(?![{$%]|\\d{1,5}[/?#])[^\\s@\"'`]+(?=@)"),
            Pattern.compile("(?i)([?&][\\w.-]*(?:password\\d?|secretkey|token)=)(?![{$%])[^&\\s,\"'`;)\\\\]+"));

    private static final Pattern CREDENTIALS = Pattern.compile(
            "(?i)(.*\\.)?env(\\..*)?|(?!\\d+\\.key).*\\.(pem|key|p12|pfx|jks|keystore)"
                + "|id_(rsa|dsa|ecdsa|ed25519)|\\.(netrc|pgpass|npmrc)|(.*[._-])?(secret|credential|password)s?([._-].*)?");

    private static final String SECRET_NAME = "(?i:secret|pass|pwd|token|key|auth|credential)\\w*[\\h\"':=,(]{1,8}";
    private static final Pattern SHELL_SCRIPT = Pattern.compile("#!.*sh\\b");
    private static final String KEY_MARK = "PRIVATE KEY-----\n";
    private static final String GZIP_MAGIC = "\037\213";
    private static final int CHUNK_BYTES = 1 << 16;
    private static final int SNIFFED_BYTES = 8192;
    private static final long MAX_MASKED_BYTES = 64 << 20;

    /** The difference between a copy and its original. */
    public enum Outcome {
        UNCHANGED,
        MASKED,
        /** No copy was made, since masking would damage it. */
        LEFT_OUT
    }

    private SecretCopies() {}

    /** Judges by the name alone. Such a file has secrets that are not known, and thus cannot be masked. */
    public static boolean holdsCredentials(Path file) {
        return CREDENTIALS.matcher(file.getFileName().toString()).matches()
                && !FileKinds.isCode(file.getFileName())
                && !file.toString().endsWith(".rs");
    }

    public static boolean isBinary(Path file) throws IOException {
        byte[] start = start(file);
        return ArrayUtils.contains(start, (byte) 0) && !isUtf16(start);
    }

    private static byte[] start(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return in.readNBytes(SNIFFED_BYTES);
        }
    }

    private static boolean isUtf16(byte[] start) {
        return List.of("\u00ff\u00fe", "\u00fe\u00ff").contains(new String(Arrays.copyOf(start, 2), ISO_8859_1));
    }

    /** For a driver, a program or a configuration. A masked copy of UTF-16 is in UTF-8. */
    public static Outcome copySource(Path from, Path to) throws IOException {
        if (isBinary(from)) return copyUnlessSecret(from, to);
        String text =
                isUtf16(start(from)) ? SecretForms.asBytes(TextFile.typed(from)) : Files.readString(from, ISO_8859_1);
        if (from.toString().endsWith(".sh") || SHELL_SCRIPT.matcher(text).lookingAt()) Secrets.keepAssignments(text);
        String masked = maskSource(text);
        if (!Secrets.index().find(masked.replace(PLACEHOLDER, " "), Scope.TEXT).isEmpty()) return Outcome.LEFT_OUT;
        return masked.equals(text) ? copy(from, to) : write(masked, to);
    }

    /** Replaces only what the placeholder can stand for: no encoded secret, and no word that may be code. */
    public static String maskSource(String text) {
        String masked = Secrets.KEY_BLOCK.matcher(text).replaceAll(PLACEHOLDER);
        List<String> longestFirst = Secrets.variablesByValue().keySet().stream()
                .filter(SecretForms::isMaskable)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        for (String secret : longestFirst)
            masked = SecretForms.isOrdinary(secret)
                    ? maskWord(masked, secret)
                    : masked.replace(secret, PLACEHOLDER).replace(SecretForms.asBytes(secret), PLACEHOLDER);
        for (Pattern written : WRITTEN_SECRETS) masked = written.matcher(masked).replaceAll("$1" + PLACEHOLDER);
        return masked;
    }

    /** If the text gives the word as a secret, then a string with just that word is the same secret. */
    private static String maskWord(String text, String word) {
        String masked = text.replaceAll("(" + SECRET_NAME + ")" + word + "\\b", "$1" + PLACEHOLDER);
        return masked.equals(text) ? text : masked.replaceAll("(?<=[\"'])" + word + "(?=[\"'])", PLACEHOLDER);
    }

    /** For a file in a node's folder. Text keeps its offsets. Binary data has checksums, so it is never changed. */
    public static Outcome copyData(Path from, Path to) throws IOException {
        if (isBinary(from) || isUtf16(start(from)) || Files.size(from) > MAX_MASKED_BYTES)
            return copyUnlessSecret(from, to);
        String text = Files.readString(from, ISO_8859_1);
        String masked = PRIVATE_KEY.matcher(text).replaceAll(key -> stars(key.group()));
        masked = Secrets.index().replace(masked, Scope.TEXT, SecretCopies::stars);
        for (Pattern written : WRITTEN_SECRETS) {
            masked = written.matcher(masked).replaceAll(found -> "$1" + "*".repeat(found.end() - found.end(1)));
        }
        return masked.equals(text) ? copy(from, to) : write(masked, to);
    }

    private static Outcome copyUnlessSecret(Path from, Path to) throws IOException {
        return holdsSecret(from) ? Outcome.LEFT_OUT : copy(from, to);
    }

    /** Whether it has a known secret or a private key, also if it is compressed as gzip or zip. */
    public static boolean holdsSecret(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            if (holdsSecret(in)) return true;
        }
        String start = new String(start(file), ISO_8859_1);
        try (var in = Files.newInputStream(file)) {
            if (start.startsWith(GZIP_MAGIC)) return holdsSecret(new GZIPInputStream(in));
            var zip = new ZipInputStream(in, ISO_8859_1);
            while (zip.getNextEntry() != null) if (holdsSecret(zip)) return true;
            return false;
        } catch (ZipException | EOFException _) {
            return false; // a crash may have torn it
        }
    }

    private static boolean holdsSecret(InputStream in) throws IOException {
        SecretIndex index = Secrets.index();
        int overlap = Math.max(index.longest(), KEY_MARK.length());
        byte[] chunk = new byte[CHUNK_BYTES];
        String text = "";
        for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
            text = StringUtils.right(text, overlap) + new String(chunk, 0, count, ISO_8859_1);
            if (text.contains(KEY_MARK) || !index.find(text, Scope.BYTES).isEmpty()) return true;
        }
        return false;
    }

    private static String stars(String secret) {
        return "*".repeat(secret.length());
    }

    private static Outcome copy(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        return Outcome.UNCHANGED;
    }

    private static Outcome write(String masked, Path to) throws IOException {
        Files.writeString(to, masked, ISO_8859_1);
        return Outcome.MASKED;
    }
}
