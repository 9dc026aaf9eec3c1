package deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs several programs as one process tree, which is what faults act on. */
final class Sidecars {
    /** The bash of macOS has no {@code wait -n}, and notices only the end of the main process. */
    private static final String SUPERVISOR =
            "trap : TERM INT; if ((BASH_VERSINFO > 4)); then wait -n; else wait $!; fi;"
                    + " status=$?; kill $(jobs -p) 2>/dev/null; wait; exit $status";

    private Sidecars() {}

    /** The commands are passed as arguments, so the shell interprets none of their words. */
    static List<String> supervised(List<String> main, List<List<String>> sidecars) {
        if (sidecars.isEmpty()) return main;
        var script = new StringBuilder();
        List<String> words = new ArrayList<>();
        for (List<String> command :
                Stream.concat(sidecars.stream(), Stream.of(main)).toList()) {
            // a background job ignores these signals unless it resets them
            script.append("(trap - INT QUIT; exec \"${@:" + (words.size() + 1) + ":" + command.size() + "}\") & ");
            words.addAll(command);
        }
        words.addAll(0, List.of("bash", "-c", script + SUPERVISOR, "node"));
        return words;
    }
}
