package runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kit.Repository;
import kit.Unchecked;

/** jbang-catalog.json: the aliases run, test, new, driver and check, and one per case number, made from the files in cases/. */
public record AliasCatalog(Repository repository) {
    public Path file() { return repository.root().resolve("jbang-catalog.json"); }

    /** What the file should hold: one alias per line, so that two new cases merge. */
    public String text() { return text(_ -> true); }

    private String text(Predicate<CaseFile> isListed) {
        Map<String, String> aliases = new LinkedHashMap<>();
        aliases.put("run", scriptRef("run_all.java"));
        aliases.put("test", scriptRef("run_tests.java"));
        for (String command : List.of("new", "driver", "check"))
            aliases.put(command, scriptRef("run_all.java") + ", \"arguments\": [\"" + command + "\"]");
        CaseFile.all(repository).stream().filter(f -> f.problem().isEmpty()).filter(isListed)
            .forEach(f -> aliases.put(f.id(), scriptRef("cases/" + f.file().getFileName())));
        return aliases.entrySet().stream().map(e -> "    \"" + e.getKey() + "\": {" + e.getValue() + "}")
            .collect(Collectors.joining(",\n", "{\n  \"aliases\": {\n", "\n  }\n}\n"));
    }

    private static String scriptRef(String script) { return "\"script-ref\": \"" + script + "\""; }

    public void write() { write(text()); }

    /** Adds the alias of a new case. Other files without one may be scratch copies, and get none. */
    void add(Path newCase) {
        write(text(f -> f.file().equals(newCase) || repository.isInCatalog(f.file())));
    }

    private void write(String text) { Unchecked.run("cannot write " + file(), () -> Files.writeString(file(), text)); }
}
