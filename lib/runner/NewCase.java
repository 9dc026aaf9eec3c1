package runner;

import compile.CaseTemplate;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Leftovers;
import kit.NumberRange;
import kit.Repository;
import kit.SetupError;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.cli.Subcommand;
import kit.cli.SystemNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook new}: allots the next number of a system, writes the skeleton, adds the alias. */
@Command(name = "new", description = "Writes the skeleton of a new case.",
    footer = {"  ${COMMAND-FULL-NAME} object-store blob_overwrites \"All nodes read the new blob.\"",
        "  ${COMMAND-FULL-NAME} service one_holder", "  ${COMMAND-FULL-NAME} --from 013 my_copy", "",
        "For any server of your own, see docs/application.md."})
public final class NewCase implements Subcommand {
    private static final String API_HEADING = "\n## API\n";

    /** Whichever the system. */
    static final NumberRange FAULTS = new NumberRange(521, 550);
    static final NumberRange LOAD = new NumberRange(601, 699);
    @Parameters(index = "0", arity = "0..1", paramLabel = "SYSTEM", description = "the system to test: key-value, log, object-store, ...; service for any server of your own")
    String system;
    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "lower case words joined by underscores")
    String name;
    @Parameters(index = "2", arity = "0..1", paramLabel = "DESCRIPTION", description = "one sentence: the claim that the case checks",
        defaultValue = "TODO: one sentence that says what must hold.")
    String description;
    @Option(names = "--from", paramLabel = "CASE", description = "copy this case to a scratch file; give only its NAME")
    String from;
    @Option(names = "--faults", description = "write a fault case for any system, numbered from 521")
    boolean faults;
    @Option(names = "--load", description = "write a load case, numbered from 601")
    boolean load;
    @Option(names = "--api", description = "print the API for cases of this system; write nothing")
    boolean words;
    @Option(names = "--catalog", description = "only regenerate jbang-catalog.json from the files in cases/")
    boolean catalogOnly;

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        // a file that exists already is a wrong argument, too
        out.println(Unchecked.reword(SetupError.class, () -> write(Repository.find()), e -> new UsageError(e.getMessage())));
        return 0;
    }

    /** Writes what was asked for. Returns what to tell the user. */
    String write(Repository repository) {
        var catalog = new AliasCatalog(repository);
        if (catalogOnly) {
            catalog.write();
            return "jbang-catalog.json is written";
        }
        if (words && system != null) {
            String kind = SystemNames.documented(TestedSystems.called(system).name());
            Path file = repository.root().resolve("docs/systems/" + kind + ".md");
            String page = TextFile.orEmpty(file);
            if (!page.contains(API_HEADING)) return "See docs/writing-cases.md and the cases of " + system;
            return page.substring(page.indexOf(API_HEADING)).strip();
        }
        if (from != null && name != null) throw new UsageError("--from takes the name of the copy, and no system");
        if (from != null) return new CaseCopy(repository).write(from, Optional.ofNullable(system));
        if (system == null || name == null)
            throw new UsageError("give a system and a name, such as: object-store blob_overwrites; --help shows more");
        if (!name.matches("[a-z][a-z0-9]*(_[a-z0-9]+)*")) throw new UsageError(name + ": lower case words joined by underscores, please");
        TestedSystem about = TestedSystems.called(system);
        if (repository.isElsewhere()) return writeOwn(repository, about);
        Path file = repository.cases().resolve("%03d_%s.java".formatted(number(repository.cases(), about), name));
        String mainClass = mainClass(repository);
        create(file, skeleton(file, repository, about).replace("$CLASS", mainClass));
        catalog.add(file);
        return "cases/" + file.getFileName() + "\nrun it: ./jbang cases/" + file.getFileName();
    }

    /** In the user's folder, by the kit of the local Maven repository. Only his own numbers are taken. */
    private String writeOwn(Repository repository, TestedSystem about) {
        boolean numbered = about.numbersOwnCases() || faults || load;
        String number = numbered ? "%03d_".formatted(number(repository.folder(), about)) : "";
        Path file = repository.folder().resolve(number + name + ".java");
        create(file, skeleton(file, repository, about).replace("$CLASS", className()));
        return file.getFileName() + "\nrun it: " + CommandText.aCase(file, true);
    }

    static void create(Path file, String text) {
        Unchecked.run("cannot write " + file, () -> Files.writeString(file, text, StandardOpenOption.CREATE_NEW));
    }

    private int number(Path folder, TestedSystem about) {
        Set<Integer> used = Leftovers.entries(folder).stream().map(f -> f.getFileName().toString())
            .filter(f -> f.matches("\\d{1,9}(\\D.*)?\\.java")).map(f -> Integer.valueOf(f.replaceFirst("\\D.*", "")))
            .collect(Collectors.toSet());
        return (faults ? FAULTS : load ? LOAD : about.numbers()).nextFree(used);
    }

    private String mainClass(Repository repository) {
        String wanted = className();
        List<String> taken = CaseFile.all(repository).stream().filter(f -> f.header().isPresent()).map(f -> f.header().get().mainClass()).toList();
        if (taken.contains(wanted)) throw new UsageError(name + ": another case has the class " + wanted + "; choose another name");
        return wanted;
    }

    private String className() { return Arrays.stream(name.split("_")).map(w -> Character.toUpperCase(w.charAt(0)) + w.substring(1)).collect(Collectors.joining()); }

    private String skeleton(Path file, Repository repository, TestedSystem about) {
        return new CaseTemplate(file, repository).header(description, "$CLASS", about.name()) + about.skeleton();
    }
}
