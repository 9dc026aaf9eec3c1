package benchmark;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Digests;
import kit.Leftovers;
import kit.Unchecked;

/** The code, the time and the seeds that hunts had. Only results with equal conditions make one score. */
record Conditions(String code, long budgetMs, int seeds, boolean simulated) {
    private static final List<String> FOLDERS =
            List.of("lib", "cases", "drivers", "servers", "expected", "tests/tools/benchmark");
    private static final int DIGEST_CHARS = 12;

    Conditions {
        seeds = Math.max(1, seeds); // older results have no such number
    }

    /** Symptoms are not part of the code: they are matched anew for each report. */
    static Conditions of(Path root, List<Release> releases, Duration budget, int seeds, boolean simulated) {
        Stream<String> drivers =
                releases.stream().map(release -> release.product().driver()).filter(driver -> !driver.isEmpty());
        String listing = Stream.concat(FOLDERS.stream(), drivers)
                .map(root::resolve)
                .flatMap(Leftovers::tree)
                .filter(file -> Files.isRegularFile(file)
                        && !file.getFileName().toString().startsWith("."))
                .distinct()
                .map(file ->
                        root.relativize(file) + " " + Digests.sha256(Unchecked.get(() -> Files.readAllBytes(file))))
                .sorted()
                .collect(Collectors.joining("\n"));
        String digest = Digests.sha256(listing.getBytes(StandardCharsets.UTF_8));
        return new Conditions(digest.substring(0, DIGEST_CHARS), budget.toMillis(), seeds, simulated);
    }

    Duration budget() {
        return Duration.ofMillis(budgetMs);
    }

    String describe() {
        return String.format(Locale.ROOT, "code %s, %.1f s for each release", code, budgetMs / 1e3)
                + (seeds == 1 ? "" : " and each of " + seeds + " seeds")
                + (simulated ? ", in simulation" : "");
    }
}
