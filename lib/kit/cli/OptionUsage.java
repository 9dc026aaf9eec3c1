package kit.cli;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import kit.SimulationOptions;

/** Records which options a case reads, so that a run can name those that had no effect. */
public final class OptionUsage {
    /** The kit itself applies these to every case, or refuses them before a case starts. */
    private static final Set<String> ALWAYS_USED = Set.of(
            "--seed",
            "--timeout",
            "--target",
            "--driver",
            "--at",
            "--on",
            "--yes",
            "--simulate",
            "--keep-artifacts",
            "--keep-running",
            "--pause-on-failure",
            "--run-folder");

    /** These name the program or release that is to run. */
    private static final Pattern PROGRAM = Pattern.compile("--([a-z]+-)?binary|--fetchbox-cmd|--kafka-version");

    private final Set<String> used = ConcurrentHashMap.newKeySet();

    /** Returns the value of an option, and records that it was read. */
    public <T> T read(String flag, T value) {
        mark(flag);
        return value;
    }

    public void mark(String flag) {
        used.add(flag);
    }

    /** Returns a group of options, all of which count as read. */
    public <T> T readAll(T group) {
        used.addAll(OptionsShown.flagsOf(group));
        return group;
    }

    public void clear() {
        used.clear();
    }

    public boolean wasRead(String flag) {
        return used.contains(flag);
    }

    /** Whether a run that ignores this flag has tested something other than what the user named. */
    public static boolean namesProgram(String flag) {
        return PROGRAM.matcher(flag).matches();
    }

    public static boolean isTracked(String flag) {
        return !ALWAYS_USED.contains(flag) && !SimulationOptions.FLAGS.contains(flag);
    }
}
