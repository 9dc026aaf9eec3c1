package history.files;

import com.fasterxml.jackson.databind.JsonNode;
import history.linear.Action;
import history.linear.Answer;
import history.linear.Budget;
import history.linear.Effect;
import history.linear.History;
import history.linear.Invocation;
import history.linear.Invocations;
import history.linear.Linearizability;
import history.linear.Model;
import history.linear.Operation;
import history.linear.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kit.text.Json;
import kit.verdict.PassRule;

/** The models that are checked for linearizability. */
final class LinearizableModels {
    private static final Model<String, Request, Boolean> MUTEX = Model.of(Request::object, "free", (state, request) -> {
        String wanted = request.function.equals("acquire") ? "held" : "free";
        return Effect.only(!state.equals(wanted), wanted);
    });

    private LinearizableModels() {}

    private record Request(String object, String function, String value) implements Model.Ask {
        @Override
        public String toString() {
            return value.isEmpty() ? function : function + " " + Json.line(value);
        }
    }

    static CheckResult register(List<Op> history, JsonNode initial, Budget budget, ReadCoverage coverage) {
        boolean tuples = history.stream().allMatch(op -> Values.isPair(op.input()))
                && history.stream()
                        .anyMatch(op -> op.is("read")
                                || (op.is("cas") && Values.isPair(op.input().get(1))));
        List<Operation> operations = new ArrayList<>();
        for (Op op : history) operations.add(operation(operations.size(), tuples ? op.untupled() : op));
        for (Operation op : operations)
            if (!op.ok() && op.action().reads()) coverage.failedRead(op.key(), op.callNanos());
        return register(new History(operations), initial, budget, coverage);
    }

    static CheckResult register(History history, JsonNode initial, Budget budget, ReadCoverage coverage) {
        history.operations().stream().filter(Operation::ok).forEach(op -> cover(op, coverage));
        return CheckResult.of(Linearizability.judge(initial.isNull() ? history : startingAt(initial, history), budget));
    }

    /** A conditional write also reads. */
    private static void cover(Operation op, ReadCoverage coverage) {
        Action action = op.action();
        boolean writes = !action.reads() && !Boolean.FALSE.equals(op.answer().flag());
        if (writes) coverage.write(op.key(), op.callNanos(), op.returnNanos(), action.written());
        if (action.reads())
            coverage.read(
                    op.key(),
                    op.callNanos(),
                    op.returnNanos(),
                    Stream.ofNullable(op.answer().value()).toList());
        else if (action.conditional()) coverage.read(op.key(), op.callNanos(), op.returnNanos(), List.of());
    }

    /** Writes the value to each key before the first operation. */
    private static History startingAt(JsonNode value, History history) {
        List<Operation> all = new ArrayList<>(history.operations());
        long start = all.stream().mapToLong(Operation::callNanos).min().orElse(0);
        int number = all.stream().mapToInt(Operation::number).max().orElse(0);
        var write = new Action.Set(Values.text(value));
        for (String key : history.byKey().keySet())
            all.add(new Operation(
                    ++number,
                    "--initial",
                    "the command line",
                    key,
                    0,
                    write,
                    Outcome.OK,
                    Answer.done(),
                    start - 2,
                    start - 1));
        return new History(all);
    }

    private static Operation operation(int number, Op op) {
        JsonNode value = op.argument();
        if (op.is("cas") && (!Values.isPair(value) || value.get(1).isNull()))
            throw op.broken("cas takes [expected new], but has " + value);
        Action action = switch (op.function()) {
            case "read" -> new Action.Get();
            case "write" -> value.isNull() ? new Action.Delete() : new Action.Set(Values.text(value));
            default -> new Action.Cas(Values.textOrNull(value.get(0)), Values.text(value.get(1)));
        };
        Answer answer = op.is("read")
                ? Answer.read(Values.textOrNull(op.output()))
                : op.is("cas") ? Answer.applied(true) : Answer.done();
        return new Operation(
                number,
                "process " + op.process(),
                "line " + op.line(),
                op.key(),
                0,
                action,
                op.outcome(),
                op.ok() ? answer : null,
                op.callNanos(),
                op.returnNanos());
    }

    /** A lock has no reads: a successful acquire shows its state. */
    static CheckResult mutex(List<Op> history, Budget budget) {
        var rule = new PassRule("successful acquires");
        history.stream().filter(op -> op.ok() && op.is("acquire")).forEach(_ -> rule.decided());
        var calls = history.stream()
                .map(op -> op.invocation(new Request(op.key(), op.function(), ""), true))
                .toList();
        return CheckResult.of(Invocations.judge(MUTEX, calls, budget)).requiring(rule, "");
    }

    static CheckResult strings(List<Op> history, Budget budget, ReadCoverage coverage) {
        coverage.addAll(history, "get");
        var model = new Strings(new HashMap<>());
        List<Invocation<Request, String>> calls = new ArrayList<>();
        for (Op op : history) {
            Set<String> read = model.read.computeIfAbsent(op.key(), _ -> new TreeSet<>());
            if (!op.is("get"))
                calls.add(op.invocation(new Request(op.key(), op.function(), string(op, op.argument())), null));
            else if (op.ok()) {
                read.add(string(op, op.output()));
                calls.add(op.invocation(new Request(op.key(), "get", ""), string(op, op.output())));
            }
        }
        return CheckResult.of(Invocations.judge(model, calls, budget));
    }

    private static String string(Op op, JsonNode value) {
        if (value.isContainerNode()) throw op.broken("expected a string, but found " + value);
        return value.isNull() ? "" : value.asText();
    }

    /**
     * Porcupine's key-value model. All values that no read begins with are one state, null, since only a put leads
     * out of them. So the search does not try each order of concurrent appends.
     */
    private record Strings(Map<String, NavigableSet<String>> read) implements Model<String, Request, String> {
        @Override
        public String initial() {
            return "";
        }

        @Override
        public List<Effect<String, String>> step(String state, Request request) {
            if (request.function.equals("get")) return Effect.only(state, state);
            if (state == null && request.function.equals("append")) return Effect.only(null, null);
            String next = (request.function.equals("put") ? "" : state) + request.value;
            String nearest = read.get(request.object).ceiling(next);
            return Effect.only(null, nearest != null && nearest.startsWith(next) ? next : null);
        }

        @Override
        public String described(String state) {
            return state == null ? "a value that nobody read" : Json.line(state);
        }
    }
}
