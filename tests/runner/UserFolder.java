package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.ChildProcess.Said;
import kit.Repository;
import kit.cli.Commands;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.StringUtils;

/** A folder outside the checkout, in which a test types commands as a user would. Each starts a new runner. */
public sealed class UserFolder permits WarmUserFolder {
    private static final Path ROOT = Repository.find().root();

    private final Path path;

    public UserFolder(Path path) {
        this.path = path;
    }

    public Path path() {
        return path;
    }

    public void copy(String from, String... names) throws IOException {
        for (String name : names) Files.copy(ROOT.resolve(from).resolve(name), path.resolve(name));
    }

    public void edit(String file, String from, String to) throws IOException {
        String text = Files.readString(path.resolve(file));
        assertThat(text, containsString(from));
        Files.writeString(path.resolve(file), text.replace(from, to));
    }

    public void newDriver(String file, String... flags) {
        var quiet = new PrintStream(OutputStream.nullOutputStream());
        assertThat(
                Commands.execute(
                        Commands.parser(new NewDriver()),
                        ArrayUtils.add(flags, path.resolve(file).toString()),
                        quiet,
                        System.err),
                is(0));
    }

    /** The runner with these arguments. */
    public ProcessBuilder command(String words) {
        return jvm(RunAllProcess.class, StringUtils.split(words)).redirectErrorStream(true);
    }

    ProcessBuilder jvm(Class<?> main, String... arguments) {
        var builder = new ProcessBuilder(SyntheticRepository.line(List.of(), main.getName(), arguments));
        builder.environment().putAll(Map.of("CASEBOOK_HOME", ROOT.toString(), "CASEBOOK_FOLDER", path.toString()));
        return builder.directory(path.toFile());
    }

    public Said execute(String words) throws IOException {
        return ChildProcess.run(command(words));
    }

    /** Returns the runner's output, which must end with this exit code. */
    public String run(String words, int exitCode) throws IOException {
        Said said = execute(words);
        assertThat(said.text(), said.exitCode(), is(exitCode));
        return said.text();
    }
}
