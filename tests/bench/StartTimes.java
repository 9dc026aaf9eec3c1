package bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kit.Leftovers;
import kit.Repository;
import suite.CpuTime;

/**
 * (Linux: it reads /proc.) How long {@code ./jbang} takes to run case 013, as a multiple of a plain Python script with
 * the same steps. Both run in turn, so that a machine that gets slower does so for both.
 */
public final class StartTimes {
    private static final int ROUNDS = 5;
    private static final int EDIT_SECONDS = 30;
    private static final String CASE = "013_s3_gateway_basic.java";
    private static final Path ROOT = Repository.find().root();
    private final List<String> server;
    private final List<String> script;
    private final Map<String, List<Time>> times = new LinkedHashMap<>();

    /** @param processors for how many seconds they worked */
    private record Time(double seconds, double processors) {
        Time over(Time other) { return new Time(seconds / other.seconds, processors / other.processors); }
    }

    private StartTimes(String binary, String redis, List<String> python) {
        server = List.of("--binary", binary, "--redis-url", redis);
        script = new ArrayList<>(python);
        script.addAll(List.of(ROOT.resolve("tests/bench/s3_gateway_basic.py").toString(), binary, redis));
    }

    /** @param args the server's program, the URL of a Redis, and the Python that has boto3, else {@code uv run} */
    public static void run(String... args) throws IOException, InterruptedException {
        List<String> python = args.length > 2 ? List.of(args).subList(2, args.length) : List.of("uv", "run");
        var all = new StartTimes(args[0], args[1], python);
        Path edited = Files.createDirectories(ROOT.resolve("runs")).resolve(CASE); // finds the kit as cases/ does
        try {
            for (int round = 1; round <= ROUNDS; round++) all.round(edited);
        } finally {
            Files.deleteIfExists(edited);
        }
        System.out.println("case 013 beside a Python script, medians of " + ROUNDS + ": time, and time of processors");
        all.times.forEach((row, found) -> System.out.printf("  %-22s %.1f x   %.1f x%n", row,
            median(found.stream().mapToDouble(Time::seconds).toArray()),
            median(found.stream().mapToDouble(Time::processors).toArray())));
    }

    private void round(Path edited) throws IOException, InterruptedException {
        Time python = time(script);
        timed(Map.of("CASEBOOK_WARM", "no"), List.of("./jbang", "cases/" + CASE, "--help")); // ends the JVM that waits
        for (String row : List.of("first start", "second start", "third start")) add(row, python, "cases/" + CASE);
        Files.writeString(edited, Files.readString(ROOT.resolve("cases").resolve(CASE)) + "// " + System.nanoTime());
        TimeUnit.SECONDS.sleep(EDIT_SECONDS);
        add("after an edit", python, edited.toString());
    }

    private void add(String row, Time python, String file) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("./jbang", file));
        line.addAll(server);
        times.computeIfAbsent(row, r -> new ArrayList<>()).add(time(line).over(python));
    }

    private static Time time(List<String> line) throws IOException, InterruptedException {
        return timed(Map.of(), line);
    }

    private static Time timed(Map<String, String> environment, List<String> line)
        throws IOException, InterruptedException {
        Path before = waiting();
        double own = CpuTime.seconds();
        double others = CpuTime.seconds(before);
        long from = System.nanoTime();
        var builder = new ProcessBuilder(line).directory(ROOT.toFile()).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(environment);
        int exitCode = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor();
        double seconds = (System.nanoTime() - from) / 1e9;
        if (exitCode != 0) throw new IllegalStateException(line + " ended with " + exitCode);
        TimeUnit.MILLISECONDS.sleep(200); // until the JVM that stays has opened for the next command
        Path after = waiting();
        double processors = CpuTime.seconds() - own + CpuTime.seconds(after) - (after.equals(before) ? others : 0);
        return new Time(seconds, processors);
    }

    /** What Linux counts for the JVM that stays for the next command; a file that is not there, if there is none. */
    private static Path waiting() throws IOException {
        for (Path desk : Leftovers.entries(ROOT.resolve(".cache/start"))) {
            Path pid = desk.resolve("open/pid");
            if (Files.exists(pid)) return Path.of("/proc", Files.readString(pid).strip(), "stat");
        }
        return Path.of("/proc/none");
    }

    private static double median(double... values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
