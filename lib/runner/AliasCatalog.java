package runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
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
        aliases.put("run", "run_all.java");
        aliases.put("test", "run_tests.java");
        aliases.put("new", "new_case.java");
        aliases.put("driver", "new_driver.java");
        aliases.put("check", "check.java");
        CaseFile.all(repository).stream().filter(f -> f.problem().isEmpty()).filter(isListed)
            .forEach(f -> aliases.put(f.id(), "cases/" + f.file().getFileName()));
        return aliases.entrySet().stream().map(e -> "    \"" + e.getKey() + "\": {\"script-ref\": \"" + e.getValue() + "\"}")
            .collect(Collectors.joining(",\n", "{\n  \"aliases\": {\n", "\n  }\n}\n"));
    }

    public void write() { write(text()); }

    /** Adds the alias of a new case. Other files without one may be scratch copies, and get none. */
    void add(Path newCase) {
        write(text(f -> f.file().equals(newCase) || repository.isInCatalog(f.file())));
    }

    private void write(String text) { Unchecked.run("cannot write " + file(), () -> Files.writeString(file(), text)); }
}
