package systems.products.etcd;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Unchecked;
import search.Choices;

/** The flags that a hunt draws for etcd. None of them weakens its guarantees. */
final class EtcdSettings {
    private static final Map<Path, String> HELP = new ConcurrentHashMap<>();

    private final Choices choices;
    private final String help;
    private final List<String> flags = new ArrayList<>();

    private EtcdSettings(Choices choices, Path binary) {
        this.choices = choices;
        help = HELP.computeIfAbsent(
                binary,
                _ -> Unchecked.get(() -> ChildProcess.run(ChildProcess.of(binary.toString(), "--help"))
                        .text()));
    }

    static List<String> drawn(Choices choices, Path binary) {
        return new EtcdSettings(choices, binary).draw();
    }

    private List<String> draw() {
        // the strict check refuses changes of members for five seconds after each reconnection
        flags.addAll(List.of("--heartbeat-interval=25", "--strict-reconfig-check=false"));
        flags.add("--election-timeout=" + choices.rotate("election-timeout", List.of(200, 200, 200, 600)));
        draw("snapshot-count", 10, 50, 1000);
        draw("snapshot-catchup-entries", 5, 20, 5000);
        draw("pre-vote", true, false);
        draw("initial-election-tick-advance", true, false);
        draw("backend-batch-interval", "100ms", "20ms", "2s");
        draw("backend-batch-limit", 10_000, 5);
        draw("backend-bbolt-freelist-type", "map", "array");
        draw("compaction-batch-limit", 1000, 10);
        draw("max-snapshots", 5, 2);
        draw("max-wals", 5, 1);
        draw("watch-progress-notify-interval", "10m", "200ms");
        return flags;
    }

    /** Older releases lack some flags, or call them experimental. */
    private void draw(String name, Object... values) {
        Stream.of("--" + name, "--experimental-" + name)
                .filter(flag -> help.contains("  " + flag))
                .findFirst()
                .ifPresent(flag -> flags.add(flag + "=" + choices.choose(name, values)));
    }
}
