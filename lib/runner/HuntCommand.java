package runner;

import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import kit.HuntOptions;
import kit.cli.OptionGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

/** {@code casebook hunt}. */
@Command(
        name = "hunt",
        description = "Searches a server for bugs with random faults, and shrinks what it finds.",
        footer = {
            "  ${ROOT-COMMAND-NAME} hunt --driver mystore.yaml --minutes 2",
            "  ${ROOT-COMMAND-NAME} hunt --target etcd --faults kill,cut",
            "",
            "Exit code: 0 passed, 1 a finding or no verdict, 2 usage error, 3 set-up error, 4 nothing selected.",
            "All options: ${ROOT-COMMAND-NAME} help --all hunt"
        })
public final class HuntCommand extends RunCommand {
    private static final Set<String> NOT_FOR_HUNTS =
            Set.of("--at", "--keep-running", "--pause-on-failure", "--moment", "--tags", "--record-durations");

    public HuntCommand(RunListener... reports) {
        super(reports);
    }

    @Override
    List<String> mainOptions() {
        return List.of(
                "--driver",
                "--target",
                "--binary",
                "--minutes",
                "--simulate",
                "--faults",
                "--choose",
                "--nodes",
                "--keep-going",
                "--shrink-minutes",
                "--no-probes",
                "--corpus",
                "--jobs",
                "--seed",
                "--time-scale");
    }

    @Override
    boolean alsoTakes(OptionGroup group, String flag) {
        return group != OptionGroup.LOAD && !NOT_FOR_HUNTS.contains(flag);
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        asked.tags.add(HuntOptions.TAG);
        return super.execute(parsed, out, err);
    }
}
