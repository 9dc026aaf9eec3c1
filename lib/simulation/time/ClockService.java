package simulation.time;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import simulation.kernel.ControlService;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import trace.clock.ClockSetting;

/**
 * Sets and witnesses the time of day of nodes. Its verbs:
 *
 * <ul>
 *   <li>{@code set NODE SINCE AHEAD GAIN} applies a {@link ClockSetting}.
 *   <li>{@code ask NODE} forgets the node's last reading, as {@code set} does.
 *   <li>{@code reading NODE} answers {@code PID SHOWN MACHINE} for that reading, or {@code none}.
 *   <li>{@code skip NANOS} advances virtual time, and so all clocks, while no thread runs.
 * </ul>
 */
final class ClockService implements ControlService {
    private static final Pattern SETTING = Pattern.compile("(.*) (-?\\d+) (-?\\d+) (-?\\d+)");

    private final Kernel kernel;
    private final Clocks clocks;

    ClockService(Kernel kernel, Clocks clocks) {
        this.kernel = kernel;
        this.clocks = clocks;
    }

    @Override
    public String answer(SimThread caller, String verb, String arguments) {
        return switch (verb) {
            case "set" -> {
                set(arguments);
                yield "ok";
            }
            case "skip" -> {
                skip(Long.parseLong(arguments));
                yield "ok";
            }
            case "ask" -> {
                clockOf(arguments).forgetReading();
                yield "ok";
            }
            case "reading" ->
                clockOf(arguments)
                        .lastReading()
                        .map(it -> it.pid() + " " + it.shown() + " " + it.machine())
                        .orElse("none");
            default -> throw new IllegalArgumentException("unknown verb " + verb + "; use set, ask, reading or skip");
        };
    }

    private void set(String arguments) {
        Matcher words = SETTING.matcher(arguments);
        if (!words.matches()) throw new IllegalArgumentException("expected NODE SINCE AHEAD GAIN, not " + arguments);
        var setting = new ClockSetting(
                Long.parseLong(words.group(2)), Long.parseLong(words.group(3)), Long.parseLong(words.group(4)));
        clockOf(words.group(1)).set(setting);
    }

    private void skip(long nanos) {
        if (nanos < 0) throw new IllegalArgumentException("time cannot go back");
        kernel.clock().advance(nanos);
    }

    private WallClock clockOf(String node) {
        return clocks.wall(kernel.node(node));
    }
}
