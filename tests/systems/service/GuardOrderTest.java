package systems.service;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import deploy.guard.WriteGuard;
import java.nio.file.Path;
import java.util.List;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardOrderTest {
    @TempDir
    private Path folder;

    /** Otherwise a node that is still entering the guard's namespace fails, and seems to have crashed. */
    @Test
    void theGuardClosesAfterItsNodes() {
        var result = TestCase.run(folder, c -> {
            ServiceCluster cluster = Service.of(c)
                    .command(_ -> List.of("sleep", "60"))
                    .ready(ServiceNode::isAlive)
                    .start();
            List<AutoCloseable> closingOrder = c.open(AutoCloseable.class);
            int guard = closingOrder.indexOf(c.open(WriteGuard.class).getFirst());
            c.check("guard.closes-later", guard, greaterThan(closingOrder.indexOf(cluster)));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
