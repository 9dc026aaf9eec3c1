package hunt.steps;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.UsageError;
import kit.simulated.NodeEvent;
import search.Choices;
import search.Dice;
import search.ScheduleStep;

/**
 * The step {@code sim.when EVENT NODE PLACE COUNT MS}. It keeps a node at its event during the next step.
 *
 * @param place {@link NodeEvent#ANY}, {@link NodeEvent#RARE}, or the {@code LABEL#HASH} of an earlier run
 * @param count the number of the matching event, from 1
 */
public record Trigger(NodeEvent event, String node, String place, int count, int limitMs) {
    public static final String STEP = "sim.when";

    private static final Pattern FORM = Pattern.compile(Pattern.quote(STEP) + " (?<event>\\S+) (?<node>\\S+)"
            + " (?<place>any|rare|\\S*#[0-9a-f]{8}) (?<count>[1-9]\\d{0,7}) (?<ms>[1-9]\\d{0,7})");
    /** A wait for one of the other events would mostly be in vain. They are found among all calls. */
    private static final List<NodeEvent> FREQUENT = List.of(
            NodeEvent.BEFORE_SEND,
            NodeEvent.SEND,
            NodeEvent.RECEIVE,
            NodeEvent.REPLY,
            NodeEvent.BEFORE_SYNC,
            NodeEvent.SYNC);

    private static final int ANY_CALL_PERCENT = 50;
    private static final int RARE_PERCENT = 60;
    private static final int MAX_DRAWN_COUNT = 4;

    public static boolean is(ScheduleStep step) {
        return OptionalSteps.unwrap(step).name().equals(STEP);
    }

    /** Whether this step waits, so that a node must leave its event first. */
    public static boolean endsBefore(ScheduleStep step) {
        return Set.of("wait", "await", Expectation.STEP).contains(step.name());
    }

    public static Trigger draw(Dice dice, String node, int limitMs) {
        if (dice.chance(ANY_CALL_PERCENT)) return new Trigger(NodeEvent.CALL, node, NodeEvent.RARE, 1, limitMs);
        NodeEvent event = dice.oneOf(FREQUENT);
        if (dice.chance(RARE_PERCENT)) return new Trigger(event, node, NodeEvent.RARE, 1, limitMs);
        return new Trigger(event, node, NodeEvent.ANY, dice.between(1, MAX_DRAWN_COUNT), limitMs);
    }

    public static Trigger parse(ScheduleStep step) {
        List<String> events = Stream.of(NodeEvent.values()).map(Choices::word).toList();
        var words = FORM.matcher(step.toString());
        if (!words.matches() || !events.contains(words.group("event")))
            throw new UsageError(
                    "'" + step + "' is no step of a hunt: write sim.when EVENT NODE any|rare|PLACE COUNT MS;"
                            + " an event is one of " + events + ", and no number may be 0");
        return new Trigger(
                NodeEvent.values()[events.indexOf(words.group("event"))],
                words.group("node"),
                words.group("place"),
                Integer.parseInt(words.group("count")),
                Integer.parseInt(words.group("ms")));
    }

    public boolean isPinned() {
        return !place.equals(NodeEvent.ANY) && !place.equals(NodeEvent.RARE);
    }

    public ScheduleStep step() {
        return new ScheduleStep(STEP, List.of(Choices.word(event), node, place, "" + count, "" + limitMs));
    }
}
