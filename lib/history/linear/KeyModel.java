package history.linear;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * One key as a {@link Model}, for the {@link Explanation} of a violation. Verdicts on keys come from {@link KeyHistory}: the
 * sweep forgets values that nobody asks for any more, which no general model can tell it, and a state is a number.
 */
final class KeyModel implements Model<KeyModel.Content, Action, Answer> {

    /** @param version null where nobody was told it; who is told one first decides */
    record Content(String value, String version) {}

    private static final Content ABSENT = new Content(null, null);

    /** By version: the values that were answered with it. */
    private final Map<String, Set<String>> told = new HashMap<>();

    KeyModel(List<Operation> all) {
        for (Operation o : all) {
            String value = !o.ok()
                    ? null
                    : o.action().reads() ? o.answer().value() : o.action().written();
            if (value != null && o.answer().version() != null)
                told.computeIfAbsent(o.answer().version(), v -> new HashSet<>()).add(value);
        }
    }

    /** As operations of any object. */
    static List<Invocation<Action, Answer>> invocations(List<Operation> all) {
        return all.stream()
                .map(o -> new Invocation<>(
                        o.client(), o.node(), o.action(), o.outcome(), o.answer(), o.callNanos(), o.returnNanos()))
                .toList();
    }

    @Override
    public Content initial() {
        return ABSENT;
    }

    @Override
    public List<Effect<Content, Answer>> step(Content now, Action action) {
        return switch (action) {
            case Action.Get _ -> Effect.only(Answer.read(now.value(), now.version()), now);
            case Action.Set a -> Effect.only(Answer.done(), new Content(a.value(), null));
            case Action.Delete _ -> Effect.only(Answer.existed(now.value() != null), ABSENT);
            case Action.Cas a -> conditional(Objects.equals(a.expected(), now.value()), now, a.value());
            case Action.PutIf a
            when maybe(a, now) ->
                List.of(
                        new Effect<>(Answer.applied(true), new Content(a.value(), null)),
                        new Effect<>(Answer.applied(false), now));
            case Action.PutIf a -> conditional(holds(a, now), now, a.value());
        };
    }

    private static List<Effect<Content, Answer>> conditional(boolean holds, Content now, String value) {
        return Effect.only(Answer.applied(holds), holds ? new Content(value, null) : now);
    }

    private static boolean holds(Action.PutIf a, Content now) {
        return a.version() == null ? now.value() == null : a.version().equals(now.version());
    }

    /** Whether the value may have that version: nobody was told which one it has. */
    private boolean maybe(Action.PutIf a, Content now) {
        Set<String> values = told.getOrDefault(a.version(), Set.of());
        return a.version() != null
                && now.value() != null
                && now.version() == null
                && (values.size() != 1 || values.contains(now.value()));
    }

    /** An answer may tell less than the model knows, and more: a version. */
    @Override
    public List<Content> after(Content now, Action action, Answer answer) {
        return step(now, action).stream()
                .filter(e -> fits(answer, e.answer(), now, action))
                .map(e -> told(e.state(), answer))
                .toList();
    }

    private static boolean fits(Answer answer, Answer known, Content now, Action action) {
        if (answer.flag() != null && !answer.flag().equals(known.flag())) return false;
        return !action.reads()
                || Objects.equals(answer.value(), now.value())
                        && (answer.value() == null
                                || answer.version() == null
                                || now.version() == null
                                || answer.version().equals(now.version()));
    }

    private static Content told(Content after, Answer answer) {
        return after.value() == null
                        || after.version() != null
                        || answer.version() == null
                        || Boolean.FALSE.equals(answer.flag())
                ? after
                : new Content(after.value(), answer.version());
    }

    @Override
    public String described(Action action, Answer answer) {
        return action + (answer == null ? "" : answer.shown(action));
    }

    @Override
    public String described(Content now) {
        return Quoted.of(now.value()) + (now.version() == null ? "" : " version " + now.version());
    }
}
