package history.models;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import history.linear.Budget;
import history.linear.Invocation;
import history.linear.Invocations;
import history.linear.Judgement;
import history.linear.Model;
import history.linear.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No history of a simulated correct server is a violation, and broken servers are caught, for every model. */
@Tag("long")
class ModelPropertiesTest {
    private static final int SEEDS = 100;
    private static final int OPERATIONS = 40;

    enum Flaw {
        NONE,
        LOSES_WRITES,
        FORGETS_EVERYTHING
    }

    /** The data of a server, kept without the models' code. Answers have the forms that client libraries return. */
    static final class Server {
        final List<String> values = new ArrayList<>();
        final Random random;

        Server(Random random) {
            this.random = random;
        }

        Object oneOf(Object... forms) {
            return forms[random.nextInt(forms.length)];
        }

        Object flag(boolean yes) {
            return oneOf(yes, yes ? 1L : 0L);
        }

        Object register(Register.Ask ask) {
            String now = values.isEmpty() ? null : values.getLast();
            return switch (ask) {
                case Register.Write write ->
                    random.nextInt(5) == 0 ? false : oneOf(values.add(write.value()), null, "OK");
                case Register.Swap swap -> flag(Objects.equals(now, swap.expected()) && values.add(swap.value()));
                case Register.Read _ ->
                    now == null
                            ? oneOf(null, Optional.empty(), Register.NOTHING)
                            : oneOf(now, Optional.of(now), now.getBytes(StandardCharsets.UTF_8), Long.valueOf(now));
            };
        }

        Long counter(Counter.Add add) {
            if (add.number() > 0) values.add("one");
            return values.isEmpty() ? null : (long) values.size();
        }

        Boolean lock(Lock.Ask ask) {
            if (ask instanceof Lock.Release) return values.remove(ask.client());
            return values.isEmpty() && values.add(ask.client());
        }

        String queue(Queue.Ask ask) {
            if (!(ask instanceof Queue.Put put)) return values.isEmpty() ? null : values.removeFirst();
            values.add(put.value());
            return random.nextBoolean() ? null : put.value();
        }

        List<String> list(AppendList.Ask ask) {
            if (ask instanceof AppendList.Append append) values.add(append.value());
            boolean bare = values.isEmpty() || (ask instanceof AppendList.Append && random.nextBoolean());
            return bare ? null : List.copyOf(values);
        }

        Object set(StringSet.Ask ask) {
            return switch (ask) {
                case StringSet.Add add -> flag(!values.contains(add.value()) && values.add(add.value()));
                case StringSet.Remove remove -> flag(values.remove(remove.value()));
                case StringSet.Read _ ->
                    values.isEmpty() ? null : oneOf(List.copyOf(values), Set.copyOf(values), values.toArray());
            };
        }

        Object map(StringMap.Ask ask) {
            if (ask instanceof StringMap.Read)
                return values.isEmpty() ? null : Map.of("k", Long.valueOf(values.get(0)));
            String before = values.isEmpty() ? null : values.removeFirst();
            if (ask instanceof StringMap.Put put) values.add(put.value());
            return oneOf(before, Optional.ofNullable(before));
        }
    }

    record Subject<A, R>(Model<?, A, R> model, BiFunction<Server, A, R> serve, IntFunction<List<A>> actions) {
        /** Requests overlap. Some are never sent, and some time out and are applied at once, later or never. */
        Judgement judge(int seed, Flaw flaw) {
            var random = new Random(new SplittableRandom(seed).nextLong());
            var server = new Server(random);
            List<Invocation<A, R>> history = new ArrayList<>();
            List<A> delayed = new ArrayList<>();
            for (int i = 0; i < OPERATIONS; i++) {
                A action = actions.apply(i).get(random.nextInt(actions.apply(i).size()));
                int fate = random.nextInt(20);
                Outcome outcome = fate == 0 ? Outcome.REJECTED : fate == 1 ? Outcome.UNKNOWN : Outcome.OK;
                if (outcome == Outcome.UNKNOWN) delayed.add(action);
                if (!delayed.isEmpty() && random.nextInt(8) == 0) apply(server, delayed.removeFirst(), Flaw.NONE);
                R answer = outcome == Outcome.OK ? apply(server, action, flaw) : null;
                history.add(new Invocation<>(
                        "c" + i % 3,
                        "n1",
                        action,
                        outcome,
                        answer,
                        10L * i - random.nextInt(9),
                        10L * i + random.nextInt(9)));
            }
            return Invocations.judge(model, history, Budget.standard());
        }

        private R apply(Server server, A action, Flaw flaw) {
            List<String> before = List.copyOf(server.values);
            R answer = serve.apply(server, action);
            boolean loses = flaw == Flaw.LOSES_WRITES && server.random.nextBoolean();
            if (loses || flaw == Flaw.FORGETS_EVERYTHING) server.values.clear();
            if (loses) server.values.addAll(before);
            return answer;
        }

        @Override
        public String toString() {
            return model.getClass().getSimpleName();
        }
    }

    static List<Subject<?, ?>> subjects() {
        return List.of(
                new Subject<>(
                        new Register(),
                        Server::register,
                        i -> List.of(
                                new Register.Read("r"),
                                new Register.Write("r", "" + i),
                                new Register.Swap("r", i < 3 ? null : "" + (i - 1), "" + i))),
                new Subject<>(
                        new Counter(), Server::counter, _ -> List.of(new Counter.Add("n", 1), new Counter.Add("n", 0))),
                new Subject<>(
                        new Lock(),
                        Server::lock,
                        i -> List.of(new Lock.Take("l", "c" + i % 2), new Lock.Release("l", "c" + i % 2))),
                new Subject<>(
                        new Queue(), Server::queue, i -> List.of(new Queue.Put("q", "" + i), new Queue.Take("q"))),
                new Subject<>(
                        new AppendList(),
                        Server::list,
                        i -> List.of(new AppendList.Append("l", "" + i), new AppendList.Read("l"))),
                new Subject<>(
                        new StringSet(),
                        Server::set,
                        i -> List.of(
                                new StringSet.Add("s", "" + i % 3),
                                new StringSet.Remove("s", "" + i % 3),
                                new StringSet.Read("s"))),
                new Subject<>(
                        new StringMap(),
                        Server::map,
                        i -> List.of(
                                new StringMap.Put("m", "k", "" + i),
                                new StringMap.Remove("m", "k"),
                                new StringMap.Read("m"))));
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void aCorrectServerIsNeverBlamed(Subject<?, ?> subject) {
        for (int seed = 0; seed < SEEDS; seed++)
            assertThat("seed " + seed, subject.judge(seed, Flaw.NONE), instanceOf(Judgement.Legal.class));
    }

    /** A few histories overwrite each lost write before any read, and are legal. */
    @ParameterizedTest
    @MethodSource("subjects")
    void aBrokenServerIsCaught(Subject<?, ?> subject) {
        for (Flaw flaw : List.of(Flaw.LOSES_WRITES, Flaw.FORGETS_EVERYTHING)) {
            long caught = IntStream.range(0, SEEDS)
                    .filter(seed -> subject.judge(seed, flaw) instanceof Judgement.Violation)
                    .count();
            assertThat(flaw.name(), caught, greaterThan(SEEDS * 3L / 4));
        }
    }

    @Test
    void aCrashOfTheModelOrAnUnknownTypeIsNoViolation() {
        var asked = new Invocations<Register.Ask, Object>();
        asked.call("c1", "n1", new Register.Read("r")).ok(new Object());
        assertThat("" + asked.judge(new Register(), Budget.standard()), containsString("the model needs a text"));
        for (Error error : List.of(new OutOfMemoryError(), new StackOverflowError())) {
            Model<Integer, Register.Ask, Object> broken = Model.of(_ -> "it", 0, (_, _) -> {
                throw error;
            });
            assertThat(asked.judge(broken, Budget.standard()), instanceOf(Judgement.Inconclusive.class));
        }
    }

    @Test
    void largeStatesCountTowardsTheMemoryBudget() {
        var asked = new Invocations<StringSet.Ask, Object>();
        for (int i = 0; i < 1000; i++)
            asked.call("c1", "n1", new StringSet.Add("s", "v" + i)).ok(true);
        assertThat(
                "" + asked.judge(new StringSet(), new Budget(Duration.ofMinutes(1), 4 << 20)),
                is("undecided: s: no verdict within 4194304 bytes of memory"));
    }
}
