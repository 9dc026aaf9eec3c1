package kit;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Records which options a case reads, so that a run can name those that had no effect. */
final class OptionUsage {
    /** The kit itself applies these to every case, or refuses them before a case starts. */
    private static final Set<String> ALWAYS_USED = Set.of(
            "--seed",
            "--timeout",
            "--target",
            "--driver",
            "--at",
            "--on",
            "--yes",
            "--keep-artifacts",
            "--keep-running",
            "--run-folder");

    private final Set<String> used = ConcurrentHashMap.newKeySet();

    /** Returns the value of an option, and records that it was read. */
    <T> T read(String flag, T value) {
        mark(flag);
        return value;
    }

    void mark(String flag) {
        used.add(flag);
    }

    /** Returns a group of options, all of which count as read. */
    <T> T readAll(T group) {
        used.addAll(OptionsShown.flagsOf(group));
        return group;
    }

    void clear() {
        used.clear();
    }

    boolean wasRead(String flag) {
        return used.contains(flag);
    }

    static boolean isTracked(String flag) {
        return !ALWAYS_USED.contains(flag);
    }
}
