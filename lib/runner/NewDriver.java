package runner;

import com.google.common.collect.ImmutableMap;
import driver.CoordinationServer;
import driver.EmbeddedServer;
import driver.KeyValueServer;
import driver.LogServer;
import driver.QueueServer;
import driver.SqlServer;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;
import kit.DriverFiles;
import kit.NumberRange;
import kit.TestedSystems;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.cli.Subcommand;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook driver}: a file to begin with, in which each method says what is missing. */
@Command(
        name = "driver",
        description = "Writes the skeleton of a driver for your own server or storage library.",
        footer = {
            "  ${COMMAND-FULL-NAME} MyStore.java",
            "  ${COMMAND-FULL-NAME} mystore.yaml --lang go",
            "  ${COMMAND-FULL-NAME} mine.yaml --system"
        })
public final class NewDriver implements Subcommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "MyStore.java or mystore.yaml, preferably next to the server's source; reports use its name")
    Path file;

    @Option(
            names = "--lang",
            paramLabel = "go|python|rust",
            description = "write a YAML driver, and its program in this language")
    YamlSkeleton.Language language;

    @Option(names = "--embedded", description = "for a storage library; with --sql, for an embedded JDBC database")
    boolean embedded;

    @ArgGroup
    Kind kind = new Kind();

    /** At most one of these flags; without any, the driver is for a key-value store. */
    static final class Kind {
        @Option(names = "--log", description = "for a replicated log, instead of a key-value store")
        boolean log;

        @Option(names = "--queue", description = "for a message queue")
        boolean queue;

        @Option(names = "--locks", description = "for a lock or coordination service")
        boolean locks;

        @Option(names = "--sql", description = "for a replicated SQL database")
        boolean sql;

        @Option(names = "--custom", description = "for a server with its own operations and model; needs --lang")
        boolean custom;

        @Option(names = "--system", description = "for any services with requests as data; needs no program")
        boolean system;

        String inYaml() {
            if (system) return "system";
            if (custom) return "custom";
            if (log) return "log";
            if (sql) return "sql";
            return queue ? "queue" : locks ? "locks" : "key-value";
        }

        Class<?> type() {
            if (log) return LogServer.class;
            if (sql) return SqlServer.class;
            return queue ? QueueServer.class : locks ? CoordinationServer.class : KeyValueServer.class;
        }
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        out.println(Unchecked.orThrow(
                this::write,
                e -> new UsageError(file
                        + (e instanceof FileAlreadyExistsException
                                ? " is there already"
                                : " cannot be written: " + e))));
        return 0;
    }

    @Override
    public CommandLine parser() {
        return new CommandLine(this).setCaseInsensitiveEnumValuesAllowed(true);
    }

    private String write() throws IOException {
        if (file == null && language == null)
            throw new UsageError("name a file such as MyStore.java, or a language with --lang");
        if (file == null) file = Path.of(embedded ? "myengine.yaml" : "mystore.yaml");
        if (language != null && !file.getFileName().toString().contains(".")) file = Path.of(file + ".yaml");
        if (embedded && (kind.log || kind.queue || kind.locks || kind.custom || kind.system))
            throw new UsageError("--embedded is for a key-value or SQL library: leave --" + kind.inYaml() + " out");
        if (embedded && kind.sql && DriverFiles.isYaml(file))
            throw new UsageError("--embedded --sql uses JDBC: name a file such as MyDatabase.java, or leave --sql out");
        if (kind.system) return writeSystem();
        if (embedded && DriverFiles.isYaml(file)) return new EngineSkeleton(file, language).write();
        if (DriverFiles.isYaml(file)) return new YamlSkeleton(file, kind.inYaml(), language).write();
        if (language != null) throw new UsageError("--lang writes a YAML driver: name a file such as mystore.yaml");
        if (kind.custom) throw new UsageError("--custom writes a YAML driver: name a file such as mystore.yaml");
        String name = file.getFileName().toString().replaceFirst("\\.java$", "");
        if (!name.matches("[A-Z][A-Za-z0-9]*"))
            throw new CommandLine.ParameterException(
                    new CommandLine(this), file + ": name the file after its class, such as MyStore.java");
        Path written = file.resolveSibling(name + ".java");
        Files.createDirectories(written.toAbsolutePath().getParent());
        NumberRange cases = TestedSystems.all().stream()
                .filter(s -> s.driverKind().equals(Optional.of(embedded ? EmbeddedServer.class : kind.type())))
                .findFirst()
                .orElseThrow()
                .numbers();
        String run = CommandText.script("run_all.java") + " " + cases.from() + "-" + cases.to() + " --driver ";
        String text = skeleton()
                .replace("$PROGRAM", name.toLowerCase(Locale.ROOT))
                .replace("$NAME", name)
                .replace("$RUN", run + written);
        Files.writeString(written, text, StandardOpenOption.CREATE_NEW);
        return written + "\nfill it in, then: " + run + CommandText.quoted(written.toString());
    }

    private String writeSystem() throws IOException {
        if (language != null || !DriverFiles.isYaml(file))
            throw new UsageError("--system writes only YAML: name a file such as mine.yaml, and leave --lang out");
        String name = YamlSkeleton.nameOf(file);
        String run = YamlSkeleton.huntCommand(file);
        Path schema = file.resolveSibling(name + ".schema.json");
        YamlSkeleton.writeAll(ImmutableMap.of(
                file,
                        YamlSkeleton.template("System.yaml")
                                .replace("$NAME", name)
                                .replace("$RUN", run),
                schema, TextFile.beside(NewDriver.class, "system.schema.json")));
        return file + "\n" + schema + "\nadapt the first to your services, then run: " + run;
    }

    private String skeleton() {
        if (!embedded) return serverSkeleton(kind.type().getSimpleName());
        return TextFile.beside(NewDriver.class, kind.sql ? "JdbcEngine.txt" : "Engine.txt");
    }

    /** Fills in Driver.txt; the rest of the class comes from the file that is named after its interface. */
    private static String serverSkeleton(String kind) {
        String frame = TextFile.beside(NewDriver.class, "Driver.txt");
        return frame.replace("$KIND", kind) + TextFile.beside(NewDriver.class, kind + ".txt");
    }
}
