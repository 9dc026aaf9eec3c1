package runner;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.Options;
import kit.Relaunch;
import kit.Repository;
import kit.cli.OptionGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import runner.shell.Shell;

/** {@code casebook shell}. */
@Command(
        name = "shell",
        description = "Starts a cluster, and opens JShell to run case code on it.",
        footer = {
            "  ${ROOT-COMMAND-NAME} shell key-value --nodes 5",
            "  ${ROOT-COMMAND-NAME} shell --driver MyStore.java",
            "",
            "All options: ${ROOT-COMMAND-NAME} help --all shell"
        })
public final class ShellCommand extends RunnerCommand {
    @Parameters(
            paramLabel = "SYSTEM",
            arity = "0..1",
            description = "such as key-value or log (default: that of --driver)")
    String system = "";

    @Override
    List<String> mainOptions() {
        return List.of(
                "--driver",
                "--target",
                "--binary",
                "--nodes",
                "--network",
                "--choose",
                "--defect",
                "--tamper",
                "--seed",
                "--time-scale",
                "--timeout",
                "--keep-artifacts");
    }

    @Override
    boolean alsoTakes(OptionGroup group, String flag) {
        return switch (group) {
            case TARGET, DEPLOYMENT -> true;
            case GATES -> flag.equals("--include-s3");
            default -> group.isForProduct();
        };
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        Options options = asked.options;
        Signals.handle(() -> err.println("Stopped at once."));
        try {
            return Shell.open(system, options, out);
        } catch (Relaunch e) {
            Path root = Repository.find().root();
            List<String> again = new ArrayList<>(
                    List.of(root.toString(), root.resolve("run_all.java").toString(), "shell"));
            if (!system.isEmpty()) again.add(system);
            options.seed().ifPresent(seed -> again.add("--seed=" + seed));
            again.addAll(options.flagsGiven());
            return Relaunch.ofScript(ScriptStart.class, again);
        }
    }
}
