package cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.Options;
import kit.Repository;
import kit.SetupError;
import kit.program.CargoProject;
import kit.program.PinnedBuilds;

/** How to start the thing under test: the words that stand before its own arguments. */
public record Program(List<String> words) {
    /** An executable file, or a JBang script of this checkout. */
    public static Program of(Path file, Options options, Repository repository) {
        Path path = file.toAbsolutePath().normalize();
        if (!Files.exists(path) && options.buildIfMissing()) CargoProject.build(path); // for a JUnit test
        boolean script = path.toString().endsWith(".java") && Files.isRegularFile(path);
        if (script) return new Program(Script.pinned("" + path, repository, options).command());
        return new Program(List.of("" + executable("--binary", PinnedBuilds.program(path, options))));
    }

    /** The whole path of the program that a flag names: a bare name would be looked for on the PATH. */
    public static Path executable(String flag, Path file) {
        if (Files.isRegularFile(file) && Files.isExecutable(file)) return file.toAbsolutePath();
        throw new SetupError(flag + " " + whyNoProgram(file));
    }

    public static String whyNoProgram(Path file) {
        if (!Files.exists(file)) return file + ": no such file";
        return file + (Files.isDirectory(file) ? " is a folder" : " is not executable");
    }

    public List<String> with(List<String> arguments) {
        List<String> line = new ArrayList<>(words);
        line.addAll(arguments);
        return line;
    }
}
