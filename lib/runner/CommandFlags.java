package runner;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import kit.UsageError;
import kit.cli.CommandText;
import picocli.CommandLine.Option;

/** Released flags that are aliases of commands, such as {@code --list}. They accept every option of a run. */
final class CommandFlags {
    @Option(names = "--list", hidden = true)
    boolean list;

    @Option(names = "--explain", hidden = true)
    boolean explain;

    @Option(names = "--why", hidden = true)
    boolean why;

    @Option(names = "--doctor", hidden = true)
    boolean doctor;

    @Option(names = "--compare", hidden = true, paramLabel = "RUN,RUN", split = ",")
    List<String> compared = new ArrayList<>();

    @Option(names = "--merge", hidden = true, paramLabel = "FOLDER,FOLDER", split = ",")
    List<Path> merged = new ArrayList<>();

    @Option(names = "--shell", hidden = true, paramLabel = "SYSTEM", arity = "0..1", fallbackValue = "")
    String shell;

    void validate(RunOptions asked) {
        if (asked.printsJson() && (list || explain || why || shell != null || !compared.isEmpty() || !merged.isEmpty()))
            throw new UsageError("--format json prints the events of a run, and this command runs no case");
        if (asked.words.isEmpty()) return;
        if (why) throw new UsageError("--why takes no cases; see " + CommandText.command("help why"));
        if (!merged.isEmpty()) throw new UsageError("--merge takes folders with commas between them, and no cases");
        if (shell != null) throw new UsageError("--shell takes no cases");
    }

    /** Returns the exit code of the command that a flag stands for, or nothing if none was given. */
    OptionalInt execute(RunOptions asked, PrintStream out, PrintStream err) {
        if (why) return OptionalInt.of(WhyCommand.print(WhyCommand.lastRun(), out));
        if (!compared.isEmpty()) return OptionalInt.of(CompareCommand.print(compared, out));
        if (!merged.isEmpty()) return OptionalInt.of(MergeCommand.merge(merged, asked.options, out, err));
        if (doctor) return OptionalInt.of(DoctorCommand.print(asked.printsJson() ? err : out));
        if (shell != null) return OptionalInt.of(ShellCommand.open(shell, asked.options, out, err));
        if (list) return OptionalInt.of(new RunAll(asked, out, err).list());
        if (explain) return OptionalInt.of(new RunAll(asked, out, err).explain());
        return OptionalInt.empty();
    }
}
