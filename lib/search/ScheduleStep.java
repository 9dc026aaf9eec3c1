package search;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Arrays;
import java.util.List;
import kit.UsageError;

/** One step of a schedule as it is written, such as {@code latency 2 150}. */
public record ScheduleStep(String name, List<String> arguments) {
    private static final String WAIT = "wait";

    public ScheduleStep {
        arguments = List.copyOf(arguments);
    }

    public static ScheduleStep of(String name, int... numbers) {
        return new ScheduleStep(
                name, Arrays.stream(numbers).mapToObj(String::valueOf).toList());
    }

    public static ScheduleStep waiting(int millis) {
        return of(WAIT, millis);
    }

    public static ScheduleStep parse(String text) {
        List<String> words = List.of(text.strip().split("\\s+"));
        return new ScheduleStep(words.getFirst(), words.subList(1, words.size()));
    }

    @JsonIgnore
    public boolean isWait() {
        return name.equals(WAIT) && arguments.size() == 1;
    }

    public int number(int index) {
        return parseNumber(arguments.get(index));
    }

    /** @throws UsageError if an argument is no whole number */
    public List<Integer> numbers() {
        return arguments.stream().map(this::parseNumber).toList();
    }

    private int parseNumber(String word) {
        try {
            return Integer.parseInt(word);
        } catch (NumberFormatException e) {
            throw new UsageError("'" + this + "' is not a schedule step: its arguments must be whole numbers");
        }
    }

    @Override
    public String toString() {
        return arguments.isEmpty() ? name : name + " " + String.join(" ", arguments);
    }
}
