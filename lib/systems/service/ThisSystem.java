package systems.service;

import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.HuntOptions;
import kit.Options;
import kit.TestedSystem;

/** Any server of one's own, whatever it does: a case says how it is started, and what it promises. */
public final class ThisSystem extends TestedSystem {
    public ThisSystem() {
        super("service", 801, 899);
        defaultTarget = "service";
        targets = List.of(defaultTarget);
        flags = HuntOptions.flagsAnd(Set.of("--runs", "--schedule", "--shrink-minutes", "--minutes", "--moment"));
        faults = Map.of(
                "kill", "node.kill()",
                "stop", "node.stop()",
                "pause", "node.pause()",
                "partition", "network().isolate()",
                "slow network", "network().delay()",
                "power loss", "node.losePower()",
                "full disk", "node.fillDisk()",
                "slow disk", "node.slowDisk()",
                "clock skew", "node.clock()",
                "upgrade", "node.upgrade()");
    }

    @Override
    public boolean takesBinary(Options options) {
        return true;
    }

    @Override
    public boolean describesOwnNodes() {
        return true;
    }

    @Override
    public boolean numbersOwnCases() {
        return false;
    }

    @Override
    public String skeleton() {
        var imports = List.of("history.models.Lock", "java.time.Duration", "systems.service.Service");
        return newCase(List.of("//TAGS quick"), "history.linear.Linearizable.linearizable", imports, """
            var locks = Service.of(c).nodes(3)
                // 1. The command that starts a node, such as List.of("python3", "locks.py", n.address(), n.peer(1))
                .command(n -> n.java("systems.service.LockServer", n.address(), n.peer(1)))
                // 2. The readiness check.
                .ready(n -> n.get("/").status() == 200)
                .start();
            var held = locks.judgedBy(new Lock());
            locks.clients(3, (node, i) -> {
                String lock = "job" + System.nanoTime() % 5, me = "c" + i, path = "/" + lock + "?" + me;
                // 3. The workload. 200 is true, 409 is false, and any other status is an unknown outcome.
                // Throw driver.NotTaken only if the request was certainly not applied.
                if (held.ask(node, new Lock.Take(lock, me), () -> node.put(path, "").either(200, 409)))
                    Thread.sleep(10); // the work that one client at a time may do
                held.ask(node, new Lock.Release(lock, me), () -> node.delete(path).either(200, 409));
            });
            c.step("node 2 is cut off from the others", () -> {
                try (var cut = locks.network().isolate(2)) { locks.pass(Duration.ofSeconds(2)); }
            });
            c.step("node 3 is killed and comes back", () -> {
                locks.node(3).kill();
                locks.node(3).start();
            });
            c.check("lock.held-by-one", held.judge(), linearizable());
            """);
    }
}
