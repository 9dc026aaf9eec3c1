package runner;

import static runner.YamlSkeleton.template;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import kit.UsageError;
import kit.cli.CommandText;
import org.apache.commons.lang3.StringUtils;
import runner.YamlSkeleton.Language;

/** A YAML driver for a storage library, with the program that hosts it. */
record EngineSkeleton(Path file, Language language) {
    /** A program: the suffix of its sources, the command that starts it, and the one that builds it, if any. */
    private record Program(String suffix, String command, String build) {}

    /** Writes all files, or none if one exists. Returns what to tell the user. */
    String write() throws IOException {
        if (language == null) throw new UsageError("name the language of the library: --lang go, python or rust");
        Path folder = file.resolveSibling(YamlSkeleton.nameOf(file) + "-engine");
        Program program = program("./" + folder.getFileName());
        String run = YamlSkeleton.huntCommand(file);
        if (!program.build().isEmpty())
            run = "(cd %s && %s) && %s".formatted(CommandText.quoted(folder.toString()), program.build(), run);
        Path source = folder.resolve("engine" + program.suffix());
        Map<Path, String> files = new LinkedHashMap<>();
        files.put(
                file,
                template("Engine.yaml").replace("$COMMAND", program.command()).replace("$RUN", run));
        files.put(source, template("Engine" + program.suffix()));
        files.put(folder.resolve("host" + program.suffix()), template("EngineHost" + program.suffix()));
        if (language == Language.GO) files.put(folder.resolve("go.mod"), template("Engine.mod"));
        if (language == Language.RUST) files.put(folder.resolve("Cargo.toml"), template("Engine.toml"));
        YamlSkeleton.writeAll(files);
        return StringUtils.join(files.keySet(), "\n") + "\nfill in " + source + ", then run: " + run;
    }

    private Program program(String folder) {
        return switch (language) {
            case GO -> new Program(".go", folder + "/engine", "go mod tidy && go build");
            case PYTHON -> new Program(".py", "python3 " + folder + "/engine.py", "");
            case RUST -> new Program(".rs", folder + "/target/release/engine", "cargo build --release");
        };
    }
}
