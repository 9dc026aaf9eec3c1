package runner;

import hunt.simulated.site.SavedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code casebook shrink}. */
@Command(
        name = "shrink",
        description = {
            "Replays a finding and shrinks its steps further, for 3 minutes by default.",
            "The smaller finding goes into a new run."
        },
        footer = {
            "  ${ROOT-COMMAND-NAME} shrink runs/latest/248_kv_hunt --shrink-minutes 10",
            "",
            "Exit code: 0 the finding is gone, 1 it recurred or no verdict, 2 usage error, 3 set-up error.",
            "All options: ${ROOT-COMMAND-NAME} help --all shrink"
        })
public final class ShrinkCommand extends ReplayCommand {
    public ShrinkCommand(RunListener... reports) {
        super(reports);
    }

    @Override
    List<String> mainOptions() {
        return List.of(
                "--shrink-minutes",
                "--binary",
                "--target",
                "--driver",
                "--runs",
                "--choose",
                "--time-scale",
                "--timeout",
                "--format");
    }

    /** Only a finding has steps to shrink. */
    @Override
    Optional<Path> simulatedRun() {
        return super.simulatedRun().filter(path -> SavedRun.read(path).huntRun().isPresent());
    }

    @Override
    List<String> defaultFlags() {
        return List.of("--shrink-minutes", "3");
    }
}
