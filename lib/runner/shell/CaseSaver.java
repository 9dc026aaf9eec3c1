package runner.shell;

import compile.CaseCompiler;
import compile.CaseTemplate;
import compile.CompileError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kit.Case;
import kit.TextFile;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.text.Secrets;

/** Writes the lines of a shell that have worked as a case. */
final class CaseSaver {
    private static final String DESCRIPTION = "Lines that were tried in a shell.";

    private final Case c;
    private final String start;
    /** The name of each case that was asked for, by the file to which JShell writes its snippets. */
    private final Map<Path, String> wanted = new ConcurrentHashMap<>();

    private final Set<Path> written = new HashSet<>();

    /** The start is the expression that has made the cluster. */
    CaseSaver(Case c, String start) {
        this.c = c;
        this.start = start;
    }

    /** The file for the snippets from which this case is to be made. */
    Path snippetsFor(String name) {
        Path snippets = c.workspace().dataFolder().resolve("save-" + wanted.size());
        wanted.put(snippets, name);
        return snippets;
    }

    /** Writes the cases whose snippets have arrived. Returns what to tell the person. */
    List<String> finishSaves() throws IOException {
        List<String> messages = new ArrayList<>();
        for (Map.Entry<Path, String> save : wanted.entrySet()) {
            if (!Files.exists(save.getKey())) continue;
            String snippets = TextFile.of(save.getKey());
            Files.delete(save.getKey());
            try {
                messages.add(save(snippets, fileOf(save.getValue())));
            } catch (IOException | IllegalArgumentException e) {
                messages.add("cannot save " + save.getValue() + ": " + e);
            }
        }
        return messages;
    }

    private static Path fileOf(String name) {
        String expanded = name.startsWith("~/") ? System.getProperty("user.home") + name.substring(1) : name;
        return Path.of(expanded.endsWith(".java") ? expanded : expanded + ".java")
                .toAbsolutePath()
                .normalize();
    }

    private String save(String snippets, Path file) throws IOException {
        if (Files.exists(file) && !written.contains(file))
            return CommandText.path(file) + " exists already, so nothing was saved: choose another name";
        Optional<WorkedSnippets> worked =
                WorkedSnippets.of(snippets, Bindings.open().startUp().size(), SnippetExecution.outcomes());
        if (worked.isEmpty())
            return "The lines compile differently on their own, as after /drop, so nothing was saved:"
                    + " /save FILE writes them as they were typed";
        WorkedSnippets lines = worked.get();
        Files.createDirectories(file.getParent());
        written.add(file);
        Optional<String> error = write(file, lines, false);
        if (error.isPresent()) error = write(file, lines, true);
        String comments = lines.thrown().stream()
                .map(it -> "Saved as a comment, since it threw: "
                        + it.source().lines().findFirst().orElse("") + "\n")
                .collect(Collectors.joining());
        String command = CommandText.aCase(file, !file.startsWith(c.repository().cases()));
        return comments + "Saved " + CommandText.path(file)
                + error.map(", but it needs an edit: "::concat)
                        .orElse(". Run it: "
                                + FailureText.again(command, 0, c.options().flagsGiven()));
    }

    /** Returns the compiler's errors. */
    private Optional<String> write(Path file, WorkedSnippets snippets, boolean usesFields) throws IOException {
        var template = new CaseTemplate(file, c.repository());
        String header =
                template.header(DESCRIPTION, template.className(), c.header().system());
        String source = new SavedCase(snippets, template.className(), usesFields).source(start);
        Files.writeString(file, Secrets.mask(header + "//TIMEOUT 300\n\n" + source));
        try {
            new CaseCompiler(c.repository()).compile(List.of(file), List.of());
            return Optional.empty();
        } catch (CompileError e) {
            return Optional.of(e.getMessage());
        }
    }
}
