package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.Repository;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.SyntheticRepository;
import simulation.Programs;

@Tag("nightly")
class BlockedGoroutinesTest {
    @Test
    void aSimulatedStallSaysWhereGoroutinesAreBlocked(@TempDir Path project) throws IOException {
        Programs.assumeSupported();
        assumeTrue(OperatingSystem.onPath("go").isPresent(), "needs Go");
        Path source = Repository.find().root().resolve("tests/hunt/shrinking/deadlocking_store.go");
        ChildProcess.output(
                List.of("go", "build", "-o", project.resolve("store").toString(), source.toString()));
        Files.writeString(project.resolve("store.yaml"), """
            kind: system
            services:
              store: {command: './store {client} {data}'}
            write: {http: "POST http://{store}/{value}"}
            read: {http: "GET http://{store}/"}
            """);
        String command = "hunt --driver store.yaml --simulate --seed 1 --faults kill --shrink-minutes 0";
        ChildProcess.Said hunt = SyntheticRepository.runIn(project, command.split(" "));
        assertThat(hunt.text(), hunt.exitCode(), is(1));
        assertThat(
                Files.readString(project.resolve("runs/latest/881_system_hunt/finding.md")),
                stringContainsInOrder("a goroutine is blocked on", "deadlocking_store.go:26"));
    }
}
