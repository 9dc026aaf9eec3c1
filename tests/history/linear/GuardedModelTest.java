package history.linear;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import kit.SetupError;
import kit.Unchecked;
import org.junit.jupiter.api.Test;

class GuardedModelTest {
    private record Broken(Runnable flaw) implements Model<Integer, String, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public List<Effect<Integer, Integer>> step(Integer state, String action) {
            flaw.run();
            return Effect.only(state, state);
        }
    }

    private static String error(Duration limit, Runnable flaw) {
        var model = new GuardedModel<>("it.holds", new Broken(flaw), limit);
        var read = new Invocation<>("c1", "node 1", "read", Outcome.OK, 0, 1, 2);
        return assertThrows(SetupError.class, () -> model.judge(List.of(read))).getMessage();
    }

    @Test
    void aCrashNamesTheModel() {
        String error = error(Duration.ofMinutes(1), () -> {
            throw new IllegalStateException("oops");
        });
        assertThat(error, allOf(containsString("model Broken of it.holds crashed on read"), containsString("oops")));
    }

    @Test
    void aHangNamesTheModel() {
        assertThat(
                error(Duration.ofMillis(50), () -> Unchecked.await(new CountDownLatch(1)::await)),
                containsString("model Broken of it.holds did not return"));
    }
}
