package runner;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import kit.Header;

/** The first line of a run: how many cases will run, how long that takes, how to run fewer, and what they test. */
record RunForecast(PrintStream out, RunOptions asked, PastRuns past) implements RunListener {
    private static final double BUSY_SHARE_OF_CORES = 0.8;
    private static final long LONG_RUN_SECONDS = 90;
    private static final long SECONDS_STEP = 10;

    @Override
    public void runBegins(RunResult nothingYet, List<CaseFile> selected) {
        List<CaseFile> open =
                selected.stream().filter(file -> asked.shutGate(file).isEmpty()).toList();
        Optional<String> tested = CasesForTarget.tested(open, asked.options).map(names -> "Testing " + names + ".");
        if (open.size() < 2 || Hunts.areAll(open)) { // --minutes decides their time
            tested.ifPresent(out::println);
            return;
        }
        int gated = selected.size() - open.size();
        long seconds = expectedMs(open) / 1000;
        out.println("Running " + open.size() + " cases" + (gated == 0 ? "" : " (" + gated + " more are gated)")
                + ", in about " + rounded(seconds) + (asked.rounds() > 1 ? " a round." : ".")
                + (seconds < LONG_RUN_SECONDS ? "" : " For fewer, give numbers such as 1-99, or --tags first.")
                + tested.map(" "::concat).orElse(""));
    }

    /** The cases that share the machine are limited by its cores, by the lanes, or by the longest of them. */
    private long expectedMs(List<CaseFile> cases) {
        List<CaseFile> shared = cases.stream().filter(file -> !runsAlone(file)).toList();
        double cpuMs = shared.stream()
                .mapToDouble(file -> durationMs(file) * past.cores(file.name()).orElse(1.0))
                .sum();
        long byCores =
                Math.round(cpuMs / (BUSY_SHARE_OF_CORES * Runtime.getRuntime().availableProcessors()));
        long byLanes = past.sumMs(shared) / (asked.lanes() + asked.furtherLanes());
        long longest = shared.stream().mapToLong(this::durationMs).max().orElse(0);
        return past.sumMs(cases) - past.sumMs(shared) + Math.max(longest, Math.max(byCores, byLanes));
    }

    private long durationMs(CaseFile file) {
        return past.sumMs(List.of(file));
    }

    private static boolean runsAlone(CaseFile file) {
        return file.header().filter(header -> header.weight() == Header.ALONE).isPresent();
    }

    private static String rounded(long seconds) {
        return seconds < LONG_RUN_SECONDS
                ? SECONDS_STEP * Math.max(1, Math.ceilDiv(seconds, SECONDS_STEP)) + " seconds"
                : Math.round(seconds / 60.0) + " minutes";
    }
}
