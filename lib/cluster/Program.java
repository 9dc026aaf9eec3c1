package cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Options;
import kit.Repository;
import kit.SetupError;
import kit.Unchecked;

/** How to start the thing under test: the words that stand before its own arguments. */
public record Program(List<String> words) {
    /** An executable file, or a JBang script of this checkout. */
    public static Program of(Path file, Options options, Repository repository) {
        Path path = file.toAbsolutePath().normalize();
        if (!Files.exists(path) && options.buildIfMissing()) build(path);
        else if (!Files.exists(path)) throw new SetupError("--binary " + whyNoProgram(file)
            + " (--build-if-missing builds TREE/target/release/NAME with cargo)");
        boolean script = path.toString().endsWith(".java") && Files.isRegularFile(path);
        if (script) return new Program(Script.of("" + path, repository, Map.of()).command());
        return new Program(List.of("" + executable("--binary", path)));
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

    /** {@code TREE/target/release/NAME} is built by {@code cargo build --release --bin NAME} in TREE. */
    private static void build(Path binary) {
        Path tree = binary.resolve("../../..").normalize();
        if (!binary.getParent().endsWith("target/release") || !Files.exists(tree.resolve("Cargo.toml")))
            throw new SetupError("--build-if-missing: " + binary + " is not TREE/target/release/NAME with a Cargo.toml in TREE");
        Unchecked.run("cannot run cargo in " + tree, () -> {
            Process cargo = ChildProcess.of("cargo", "build", "--release", "--bin", binary.getFileName().toString()).directory(tree.toFile()).redirectErrorStream(true).start();
            cargo.getInputStream().transferTo(System.err);
            int exit = cargo.waitFor();
            if (exit != 0) throw new SetupError("cargo build in " + tree + " exited with " + exit);
        });
    }
}
