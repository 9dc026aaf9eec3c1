package fault.kinds;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import search.Dice;
import search.ScheduleStep;

/** The form of a fault's step: its name, its nodes, and its parameters. */
public record FaultSyntax(String name, Aim aim, List<Parameter> parameters) {
    /** The position of the function or the crash point among the arguments of a step. */
    static final int POINT = 1;

    /** The nodes that the first arguments of a step name. */
    public enum Aim {
        NONE(""),
        NODE(" NODE"),
        PAIR(" FROM TO"),
        GROUP(" NODE...");

        private final String usage;

        Aim(String usage) {
            this.usage = usage;
        }

        /** The number of nodes in a step with so many arguments. */
        public int nodeCount(int arguments) {
            return switch (this) {
                case NONE -> 0;
                case NODE -> 1;
                case PAIR -> 2;
                case GROUP -> Math.max(1, arguments);
            };
        }
    }

    /** An argument after the nodes, with the numbers and the names that it may be, and how a nemesis draws it. */
    public record Parameter(String usage, IntPredicate numbers, Predicate<String> names, Function<Dice, ?> draw) {
        /** It is drawn as 1, unless {@link #drawnBy} follows. */
        static Parameter positive(String usage) {
            return positiveOrName(usage, _ -> false);
        }

        static Parameter positiveOrName(String usage, Predicate<String> names) {
            return new Parameter(usage, number -> number > 0, names, _ -> 1);
        }

        Parameter drawnBy(Function<Dice, ?> other) {
            return new Parameter(usage, numbers, names, other);
        }

        Parameter drawnFrom(List<Integer> values) {
            return drawnBy(dice -> dice.oneOf(values));
        }

        Parameter drawnBetween(int least, int most) {
            return drawnBy(dice -> dice.between(least, most));
        }
    }

    /** The same step at another function or crash point. */
    public static ScheduleStep withPoint(ScheduleStep step, String point) {
        List<String> arguments = new ArrayList<>(step.arguments());
        arguments.set(POINT, point);
        return new ScheduleStep(step.name(), arguments);
    }

    /** The same step between two given nodes. */
    public static ScheduleStep withPair(ScheduleStep step, int from, int to) {
        Stream<String> parameters = step.arguments().stream().skip(2);
        return new ScheduleStep(
                step.name(),
                Stream.concat(Stream.of("" + from, "" + to), parameters).toList());
    }

    private Parameter at(int argument) {
        int index = argument - aim.nodeCount(argument + 1);
        return index >= 0 && index < parameters.size() ? parameters.get(index) : Parameter.positive(aim.usage);
    }

    /** Whether a step may have this name at this position, in place of a number. */
    public boolean isName(int argument, String word) {
        return at(argument).names.test(word);
    }

    /** The arguments of a step for {@link #accepts}, with 1 in place of a name. */
    public List<Integer> numbers(ScheduleStep step) {
        return IntStream.range(0, step.arguments().size())
                .mapToObj(i -> isName(i, step.arguments().get(i)) ? 1 : step.number(i))
                .toList();
    }

    public boolean accepts(List<Integer> arguments) {
        return arguments.size() == aim.nodeCount(arguments.size()) + parameters.size()
                && IntStream.range(0, arguments.size())
                        .allMatch(i -> at(i).numbers.test(arguments.get(i)));
    }

    /** The nodes that a step names. */
    public List<Integer> nodes(ScheduleStep step) {
        return numbers(step).stream()
                .limit(aim.nodeCount(step.arguments().size()))
                .toList();
    }

    /** For messages and the manual, such as {@code latency NODE MS}. */
    public String usage() {
        return name + aim.usage + parameters.stream().map(it -> " " + it.usage).collect(Collectors.joining());
    }
}
