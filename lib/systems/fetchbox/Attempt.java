package systems.fetchbox;

import cluster.Port;
import deploy.Deployment;
import deploy.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import kit.Case;

/** How one more process beside a pipeline finds its configuration (docs/contracts/pipeline.md#configuration). */
enum Attempt {
    /** The file is named as the command line has it, and by the variable. */
    BY_COMMAND_LINE,
    /** The file is named by FETCHBOX_CONFIG alone. */
    BY_VARIABLE,
    /** Nothing names the file, which is config/fetchbox.toml in the working folder. */
    BY_DEFAULT;

    private static final Duration LIMIT = Duration.ofSeconds(45);

    /**
     * Starts it. Returns "exit N", "runs on" when it serves, or that it does neither.
     *
     * @param change of the pipeline's configuration; ledger and ports are the process's own
     */
    String outcome(Case c, Processes pipeline, String name, UnaryOperator<PipelineConfig> change) throws IOException {
        Path folder = c.workspace().newDataFolder(name);
        Path file = folder.resolve(this == BY_DEFAULT ? "config/fetchbox.toml" : "fetchbox.toml");
        PipelineConfig config = pipeline.config.copy().set("server", "fjall_path", folder.resolve("ledger").toString());
        change.apply(config);
        Map<String, String> environment = Processes.environment();
        environment.put("TMPDIR", folder.toString());
        if (this != BY_DEFAULT) environment.put(Processes.CONFIG_VARIABLE, file.toString());
        try (var port = Port.free(); var metrics = Port.free()) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, config.set("telemetry", "metrics_addr", metrics.address()).toml());
            List<String> line = pipeline.line("server", file, port.address(), this == BY_COMMAND_LINE);
            var node = Deployment.local(c)
                .add(name, _ -> Launch.of(line).onPorts(List.of(port, metrics)).withEnvironment(environment));
            var serves = new AtomicBoolean();
            String outcome = node.hear(line, folder, LIMIT, () -> {
                serves.set(Part.answers(port.address(), "/health"));
                return serves.get();
            }).outcome();
            return outcome.equals("runs on") && !serves.get() ? "neither ends nor serves" : outcome;
        }
    }
}
