package simulation.threads;

import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import fault.ThreadFault;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kit.Case;
import kit.TextFile;
import kit.Unchecked;
import probe.Probes;
import systems.service.Service;
import systems.service.ServiceNode;

/** A case in which preemptions at sampled functions expose the race of {@link Bank}. */
public final class BankScenario {
    private static final Duration STEP = Duration.ofMillis(200);
    private static final int MAX_STEPS = 50;

    private BankScenario() {}

    public static void run(Case c) {
        Path classes = c.workspace().freshDataFolder("classes");
        Unchecked.run(() -> copyBankTo(classes));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        run(c, List.of(java, "-Xint", "-cp", classes.toString(), Bank.class.getName()));
    }

    /** The agent skips the classes in the kit's jar. */
    private static void copyBankTo(Path classes) throws IOException {
        Path folder = Files.createDirectories(classes.resolve("simulation/threads"));
        try (InputStream bytes = Bank.class.getResourceAsStream("Bank.class")) {
            Files.copy(bytes, folder.resolve("Bank.class"));
        }
    }

    private static void run(Case c, List<String> command) {
        Probes.enable(c);
        ServiceNode node = Service.of(c)
                .nodes(1)
                .onLoopback()
                .command(_ -> command)
                .ready(it -> count(it, "open") > 0)
                .start()
                .node(1);
        newOverdrafts(node, 1); // the first calls link and load code, by system calls
        c.check("race.is-hidden", newOverdrafts(node, 1), is(0L));
        ThreadFault fault = ThreadFault.preempt(node.process(), "16@1", 20_000);
        try (var _ = fault.in(c)) {
            c.check("race.shows", newOverdrafts(node, MAX_STEPS), greaterThan(0L));
            node.kill();
            node.launch();
            c.check("race.shows-after-restart", newOverdrafts(node, MAX_STEPS), greaterThan(0L));
        }
        c.check("witness.names-thread", fault.effect().orElse(""), containsString("thread"));
    }

    private static long newOverdrafts(ServiceNode node, int maxSteps) {
        long before = count(node, "overdrawn");
        for (int i = 0; i < maxSteps && count(node, "overdrawn") == before; i++)
            Unchecked.run(() -> Thread.sleep(STEP));
        return count(node, "overdrawn") - before;
    }

    private static long count(ServiceNode node, String line) {
        return Unchecked.get(() -> TextFile.of(node.process().log()))
                .lines()
                .filter(line::equals)
                .count();
    }
}
