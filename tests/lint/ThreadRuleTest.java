package lint;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import hunt.Target;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import kit.Together;
import org.junit.jupiter.api.Test;
import workload.Op;
import workload.Workload;

class ThreadRuleTest {
    interface BadWorkload extends Workload {
        default Thread constructs(Runnable work) {
            return new Thread(work);
        }

        default Function<Runnable, Thread> refers() {
            return Thread::startVirtualThread;
        }

        default Runnable executesInLambda(Executor executor, Runnable work) {
            return () -> executor.execute(work);
        }

        default boolean onlyAsks() {
            return Thread.currentThread().isInterrupted();
        }

        interface Nested {
            default Timer schedules() {
                return new Timer();
            }
        }
    }

    interface BadTarget extends Target {
        default void forks(List<Runnable> work) {
            Together.each(work, Runnable::run);
        }

        default Stream<String> streams(List<String> keys) {
            return keys.parallelStream();
        }
    }

    interface BadOp extends Op<String, String> {
        default CompletableFuture<Void> defers(Runnable work) {
            return CompletableFuture.runAsync(work);
        }

        default void rests() throws InterruptedException {
            Thread.sleep(1);
        }
    }

    @Test
    void eachViolationIsReported() {
        var fixtures = new ClassFileImporter()
                .importClasses(BadWorkload.class, BadWorkload.Nested.class, BadTarget.class, BadOp.class);
        String report = ThreadRule.RULE.evaluate(fixtures).getFailureReport().toString();
        for (String method :
                List.of("constructs", "refers", "executesInLambda", "schedules", "forks", "streams", "defers", "rests"))
            assertThat(report, containsString("." + method + "("));
        assertThat(report, not(containsString("onlyAsks")));
    }
}
