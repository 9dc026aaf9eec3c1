package systems.service;

import deploy.ProjectCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kit.Case;
import kit.FileKinds;
import kit.Unchecked;

/**
 * Resolves the words of a command line that name a file beside the case. Programs are used in place. Any other file
 * may be written to, so a node never gets the user's own: it gets a copy, or none if the name is that of a data file.
 */
record CaseFiles(Case c, Path beside, Path nodeFolder, Function<Path, String> shipped) {
    private static final Pattern DATA = Pattern.compile(
            "(?i).*\\.(db|sqlite3?|bolt|rdb|aof|wal|journal|dat|data|state|snap|snapshot|log|pid|lock)");
    private static final Pattern FILE_NAME = Pattern.compile("[\\w./-]+\\.\\w+");
    private static final long MAX_CONFIGURATION_BYTES = 1 << 20;

    List<String> resolve(List<String> line) {
        List<String> resolved = IntStream.range(0, line.size())
                .mapToObj(i -> resolve(line.get(i), i == 0))
                .toList();
        return new ProjectCommand(beside, nodeFolder).adapt(resolved).orElse(resolved);
    }

    private String resolve(String word, boolean isProgram) {
        boolean plainWord = !word.contains(".") && !word.contains("/");
        if (plainWord || word.startsWith("-") || word.startsWith("/")) return word;
        Path file = beside.resolve(word).normalize();
        if (!file.equals(beside) && FileKinds.isCodeFolder(file, 1)) return shipped.apply(file);
        if (!Files.isRegularFile(file)) return word;
        if (isProgram || FileKinds.isCode(file)) return shipped.apply(file);
        String remedy = "; n.beside(\"" + word + "\") passes the file itself";
        if (DATA.matcher(word).matches()) {
            c.note(word + " beside the case is not used: each node has its own" + remedy);
            return word;
        }
        c.note("each node gets a copy of " + word + ", which lies beside the case" + remedy);
        Path copy = nodeFolder.resolve(file.startsWith(beside) ? beside.relativize(file) : file.getFileName());
        Unchecked.run("cannot copy " + file, () -> copyWithIncludes(file, copy));
        return copy.toString();
    }

    /** The case's one copy of a data file, which need not exist yet. Anything else stands for itself. */
    static synchronized Path shared(Case c, Path file) {
        if (Files.isDirectory(file) || !DATA.matcher(file.toString()).matches()) return file;
        Path copy = c.workspace().newDataFolder("beside").resolve(file.getRoot().relativize(file));
        if (Files.exists(copy)) return copy;
        Unchecked.run("cannot copy " + file, () -> {
            Files.createDirectories(copy.getParent());
            for (String suffix : List.of("", "-wal", "-journal"))
                if (Files.exists(Path.of(file + suffix))) Files.copy(Path.of(file + suffix), Path.of(copy + suffix));
        });
        return copy;
    }

    /** A configuration may name further files by paths that are relative to itself. */
    private void copyWithIncludes(Path file, Path copy) throws IOException {
        if (!copy.startsWith(nodeFolder) || Files.exists(copy)) return;
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
        if (Files.size(file) > MAX_CONFIGURATION_BYTES) return;
        for (var found = FILE_NAME.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)); found.find(); ) {
            String name = found.group();
            if (!DATA.matcher(name).matches() && Files.isRegularFile(file.resolveSibling(name)))
                copyWithIncludes(
                        file.resolveSibling(name), copy.resolveSibling(name).normalize());
        }
    }
}
