package bench;

import cluster.Port;
import cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Patience;
import kit.Repository;
import kit.SetupError;
import kit.cleanup.Lifeline;

/**
 * The time that {@code ./jbang} takes for case 013 and for cases 1 to 22, as multiples of Python scripts, and for the
 * first command in a fresh clone. Python and the cases run in turn, so a machine that gets slower does so for both.
 */
public final class StartTimes {
    private static final int ROUNDS = 5;
    private static final Duration EDIT = Duration.ofSeconds(30);
    private static final Duration BETWEEN_COMMANDS = Duration.ofMillis(500);
    private static final Duration REDIS_START = Duration.ofSeconds(10);
    private static final String CASE = "013_s3_gateway_basic.java";
    private static final Path ROOT = Repository.find().root();
    private final String binary;
    private final Program python;
    /** Rimio's own scripts, if the binary lies in the tree in which it was built. */
    private final Path scripts;

    private final Map<String, List<Time>> rows = new LinkedHashMap<>();

    private StartTimes(Path binary, List<String> python) {
        this.binary = binary.toString();
        this.python = new Program(python);
        scripts = binary.resolveSibling("../../integration").normalize();
    }

    /** @param args the server's program, the URL of a Redis, and the Python that has boto3, else {@code uv run} */
    public static void run(String... args) throws IOException, InterruptedException {
        List<String> python = args.length > 2 ? List.of(args).subList(2, args.length) : List.of("uv", "run");
        var all = new StartTimes(Program.executable("--bench", Path.of(args[0])), python);
        boolean hasSuite = Files.exists(all.scripts.resolve("run_all.py"));
        for (int round = 1; round <= ROUNDS; round++) {
            System.out.println("round " + round + " of " + ROUNDS);
            all.oneCase(args[1]);
            if (hasSuite) all.suite();
        }
        System.out.println("multiples of Python, medians of " + ROUNDS + ": time, and time of processors");
        all.rows.forEach((row, times) -> print(row, Time.median(times), "x"));
        if (!hasSuite) System.out.println("  1-22 is left out: there is no run_all.py in " + all.scripts);
        freshClone();
    }

    private void oneCase(String redis) throws IOException, InterruptedException {
        endWaitingJvm(jbang()); // first, as its idle work would count for Python
        Time script =
                Time.of(python(ROOT.resolve("tests/bench/s3_gateway_basic.py").toString(), binary, redis));
        ProcessBuilder inCi = jbang("cases/" + CASE, "--binary", binary, "--redis-url", redis);
        inCi.environment().put("CI", "true");
        add("013, CI=true", script, inCi);
        add("013, by JBang alone", script, jbang("run", "cases/" + CASE, "--binary", binary, "--redis-url", redis));
        for (String row : List.of("013, first start", "013, second start", "013, third start"))
            add(row, script, jbang("cases/" + CASE, "--binary", binary, "--redis-url", redis));
        Path edited = Files.createDirectories(ROOT.resolve("runs")).resolve(CASE); // finds the kit as cases/ does
        Files.writeString(edited, Files.readString(ROOT.resolve("cases").resolve(CASE)) + "// " + System.nanoTime());
        try {
            Thread.sleep(EDIT);
            add("013, after an edit", script, jbang("" + edited, "--binary", binary, "--redis-url", redis));
        } finally {
            Files.delete(edited);
        }
    }

    private void suite() throws IOException, InterruptedException {
        endWaitingJvm(jbang());
        Time theirs = pythonSuite();
        for (String row : List.of("1-22, first start", "1-22, second start"))
            add(row, theirs, jbang("run_all.java", "1-22", "--binary", binary));
    }

    /** On a Redis of its own: the suite leaves its keys, and Rimio gets slower with each. */
    private Time pythonSuite() throws IOException, InterruptedException {
        try (Port port = Port.free()) {
            port.release();
            Process redis = Lifeline.get()
                    .start(ChildProcess.of(
                                    "redis-server", "--bind", "127.0.0.1", "--port", "" + port.number(), "--save", "")
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
            try {
                if (!Patience.lastWhile(up -> !up, REDIS_START, () -> Port.answers(port.address(), REDIS_START)))
                    throw new SetupError("redis-server does not listen on " + port.address());
                return pythonScripts("redis://" + port.address());
            } finally {
                redis.destroyForcibly().waitFor();
            }
        }
    }

    /** One by one, as its run_all.py would have 007 write to the Redis on port 6379. 012 needs a MinIO. */
    private Time pythonScripts(String redis) throws IOException, InterruptedException {
        Time sum = new Time(0, 0);
        for (Path script : Leftovers.entries(scripts).stream().sorted().toList()) {
            String name = script.getFileName().toString();
            if (!name.matches("(?!012)0([01]\\d|2[012])_.*\\.py")) continue;
            ProcessBuilder command = python("" + script, "--binary", binary, "--redis-url", redis);
            if (name.startsWith("007")) command.command().addAll(List.of("--archive-redis-url", redis));
            sum = sum.plus(Time.of(command));
        }
        return sum;
    }

    /** The last commit, with Maven's cache as it is and JBang's empty. */
    private static void freshClone() throws IOException, InterruptedException {
        endWaitingJvm(jbang());
        Path folder = Lifeline.get().newFolder("casebook-bench-"), clone = folder.resolve("clone");
        ChildProcess.output(List.of("git", "clone", "--quiet", "" + ROOT, "" + clone));
        ProcessBuilder first = jbang("run_all.java", "--tags", "first").directory(clone.toFile());
        first.environment().put("JBANG_CACHE_DIR", "" + folder.resolve("jbang"));
        System.out.println("--tags first, one run each");
        try {
            for (String row : List.of("in a fresh clone", "at once again")) print(row, Time.of(first), "s");
        } finally {
            endWaitingJvm(first);
        }
    }

    private void add(String row, Time baseline, ProcessBuilder command) throws IOException, InterruptedException {
        Thread.sleep(BETWEEN_COMMANDS);
        rows.computeIfAbsent(row, _ -> new ArrayList<>()).add(Time.of(command).over(baseline));
    }

    private static void print(String row, Time time, String unit) {
        System.out.printf("  %-20s %7.2f %s %7.2f %s%n", row, time.seconds(), unit, time.processors(), unit);
    }

    /** @param place has the folder and the variables of the commands that left it */
    private static void endWaitingJvm(ProcessBuilder place) throws IOException, InterruptedException {
        place.environment().put("CASEBOOK_WARM", "no");
        Time.of(place.command("./jbang", "run_all.java", "--help"));
    }

    private ProcessBuilder python(String... words) {
        return new ProcessBuilder(python.with(List.of(words)));
    }

    private static ProcessBuilder jbang(String... words) {
        return new ProcessBuilder(new Program(List.of("./jbang")).with(List.of(words))).directory(ROOT.toFile());
    }
}
