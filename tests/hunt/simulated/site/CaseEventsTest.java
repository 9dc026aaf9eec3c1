package hunt.simulated.site;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Header;
import kit.Result;
import kit.Unchecked;
import org.junit.jupiter.api.Test;
import simulation.Programs;
import simulation.Simulation;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;

/** A shell stands in for the case's JVM. */
class CaseEventsTest {
    private record NotingHost(Header header, List<String> notes) implements Case.Host {
        @Override
        public void stepBegins(String caseName, String title) {}

        @Override
        public void noted(String text) {
            notes.add(text);
        }

        @Override
        public void ended(Result result) {}
    }

    private final NotingHost host = new NotingHost(null, new ArrayList<>());
    private final CaseEvents events = new CaseEvents(host, new RunFiles(Path.of("run")), true);

    @Test
    void theDeadlineShowsWhatTheOtherProcessesWaitFor() {
        Simulation simulation = Simulation.of(List.of("/bin/sh", "-c", "sleep 2 | cat"))
                .install(events::install)
                .install(kernel -> kernel.clock().at(Duration.ofSeconds(1).toNanos(), () -> passDeadline(kernel)));
        Programs.simulate(simulation).successfulOutput();
        assertThat(host.notes(), contains(stringContainsInOrder("of sleep", "of cat", "waits in", "a pipe")));
    }

    private void passDeadline(Kernel kernel) {
        SimThread shell = kernel.processes().iterator().next().threads().getFirst();
        Unchecked.run(() -> events.answer(shell, CaseEvent.DEADLINE_PASSED.name(), ""));
    }
}
