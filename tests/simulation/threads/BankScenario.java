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

/** Cases in which preemptions expose the races of {@link Bank} and {@link Counter}. */
public final class BankScenario {
    private static final Duration STEP = Duration.ofMillis(200);
    private static final int MAX_STEPS = 50;

    private BankScenario() {}

    public static void run(Case c) {
        Probes.enable(c);
        ServiceNode node = start(c, Bank.class, "bank");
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

    /** A hold at an entry cannot split the increment of {@link Counter}. */
    public static void runInsideMethods(Case c) {
        Probes.enable(c);
        c.check("race.shows", preemptIncrements(c, "unlocked"), greaterThan(0L));
        c.check("lock.protects", preemptIncrements(c, "locked"), is(0L));
    }

    private static long preemptIncrements(Case c, String mode) {
        ServiceNode node = start(c, Counter.class, mode);
        newOverdrafts(node, 1);
        try (var _ = ThreadFault.preempt(node.process(), Counter.class.getName() + ".increment", 20_000)
                .in(c)) {
            return newOverdrafts(node, MAX_STEPS);
        } finally {
            node.kill();
        }
    }

    /** The server gets the name of its service as an argument. */
    private static ServiceNode start(Case c, Class<?> server, String name) {
        Path classes = c.workspace().freshDataFolder("classes");
        Unchecked.run(() -> copy(server, classes));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return Service.of(c, name)
                .nodes(1)
                .onLoopback()
                .command(_ -> List.of(java, "-Xint", "-cp", classes.toString(), server.getName(), name))
                .ready(it -> count(it, "open") > 0)
                .start()
                .node(1);
    }

    /** The agent skips the classes in the kit's jar. */
    private static void copy(Class<?> server, Path classes) throws IOException {
        Path folder = Files.createDirectories(classes.resolve("simulation/threads"));
        String file = server.getSimpleName() + ".class";
        try (InputStream bytes = server.getResourceAsStream(file)) {
            Files.copy(bytes, folder.resolve(file));
        }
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
