package runner;

import cluster.Interruptible;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import kit.ChildProcess;
import kit.Repository;
import kit.text.ResultFile;

/** A checkout in a temporary folder with cases that need no server, and run_all on it outside the JVM of the test. */
public final class SyntheticRepository implements AutoCloseable {
    private static final int RUN_LIMIT_SECONDS = 300; // for a run that hangs, not for a slow machine
    private static final Premises.Pool POOL = new Premises.Pool("casebook-synthetic-");
    private final Premises premises = POOL.take();
    public final Path root = premises.root;

    /** What a run of run_all came to. */
    public record Ended(int exitCode, String output, Map<String, String> verdicts, Map<String, String> reasons) {
        String lastLine() { return output.lines().reduce((a, b) -> b).orElse(""); }
    }

    public SyntheticRepository() throws IOException {
        Files.createDirectories(root.resolve("cases"));
        Files.createDirectories(root.resolve("expected"));
        Files.writeString(root.resolve("jbang-catalog.json"), "{\"aliases\": {}}");
    }

    /** A case whose check method has this body; {@code header} holds further header lines. */
    public SyntheticRepository with(String name, String header, String body) throws IOException {
        return withClass(name, header, "static void main(String[] args) { Case.run(args, C%s::check); }\nstatic void check(Case c) throws Exception {\n%s\n}".formatted(name.substring(0, 3), body));
    }

    /** A case whose class has these members. */
    SyntheticRepository withClass(String name, String header, String members) throws IOException {
        String main = "C" + name.substring(0, 3);
        return withFile(name + ".java", """
            //DESCRIPTION %s is a synthetic case.
            //MAIN %s
            //DEPS ../lib/Casebook.java
            //SYSTEM none
            %s
            import static org.hamcrest.Matchers.*;
            import kit.Case;
            class %s {
            %s
            }
            """.formatted(name, main, header, main, members));
    }

    public SyntheticRepository withFile(String file, String text) throws IOException {
        save(root.resolve("cases").resolve(file), text);
        return this;
    }

    /** Writes atomically. A watch would take a truncation and a delayed write for two saves. */
    static void save(Path file, String text) throws IOException {
        ResultFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** A row of the reference's ledger. */
    SyntheticRepository known(String check) throws IOException {
        Path ledger = root.resolve("expected/reference.yaml");
        String rows = Files.exists(ledger) ? Files.readString(ledger) : "rows:\n";
        Files.writeString(ledger, rows + "  - {check: %s, clause: '1', seen: it does otherwise, since: '1.0', reproduce: run it}\n".formatted(check));
        return this;
    }

    Process start(Map<String, String> environment, String... arguments) throws IOException, InterruptedException { return java(List.of(), environment, RunAllProcess.class.getName(), arguments); }

    /** A case alone, without run_all. */
    Process startAlone(String name, String... arguments) throws IOException { return java(List.of(), Map.of(), "cases/" + name + ".java", arguments); }

    /** run_all in a terminal. */
    PseudoTerminal inTerminal(String... arguments) throws IOException {
        return new PseudoTerminal(jvm(List.of(), RunAllProcess.class.getName(), arguments), root.resolve("screen"));
    }

    /** A case alone, in a terminal. */
    PseudoTerminal aloneInTerminal(String name, String... arguments) throws IOException {
        return new PseudoTerminal(jvm(List.of(), "cases/" + name + ".java", arguments), root.resolve("screen"));
    }

    /** What runs keep to start faster is the same for all of these checkouts: whoever is the first to need it makes it. */
    static void shareCaches(Path root) throws IOException {
        Path own = Files.createDirectories(root.resolve(".cache"));
        Path shared = Files.createDirectories(Repository.find().cache().resolve("synthetic/cases"));
        if (!Files.exists(own.resolve("cases"))) Files.createSymbolicLink(own.resolve("cases"), shared);
    }

    /** @param options of the JVM; @param main a class, or a source file */
    Process java(List<String> options, Map<String, String> environment, String main, String... arguments) throws IOException {
        ProcessBuilder builder = jvm(options, main, arguments).redirectErrorStream(true).redirectOutput(root.resolve(RunAllAgain.OUTPUT).toFile());
        builder.environment().putAll(environment);
        return builder.start();
    }

    /** Runs a command of Casebook in a user's folder, with the real collection. */
    public static ChildProcess.Said runIn(Path project, String... words) throws IOException {
        var builder = new ProcessBuilder(line(List.of(), "runner.RunAllProcess", words));
        builder.environment().put("CASEBOOK_HOME", Repository.find().root().toString());
        builder.environment().put("CASEBOOK_FOLDER", project.toString());
        return ChildProcess.run(builder.directory(project.toFile()));
    }

    /** A JVM that lives for seconds, with the class path of the tests. */
    public static List<String> line(List<String> options, String main, String... arguments) {
        List<String> line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
        line.addAll(RunnerClassCache.options());
        line.addAll(options);
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        line.addAll(List.of(arguments));
        return line;
    }

    private ProcessBuilder jvm(List<String> options, String main, String... arguments) throws IOException {
        shareCaches(root);
        var builder = new ProcessBuilder(Interruptible.command(line(options, main, arguments))).directory(root.toFile());
        builder.environment().put("CASEBOOK_HOME", root.toString());
        builder.environment().keySet().removeIf(k -> k.startsWith("RIMIO_") || k.equals("GITHUB_STEP_SUMMARY"));
        return builder;
    }

    /** Waits until the output holds a text so many times. */
    void awaitOutput(int times, String text) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RUN_LIMIT_SECONDS);
        while (output().split(Pattern.quote(text), -1).length - 1 < times) {
            if (System.nanoTime() > deadline) throw new AssertionError("not " + times + " times '" + text + "' in:\n" + output());
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** (Linux: it reads /proc.) What a run started and what these started in turn, with their command lines, once they had five seconds to end. */
    List<String> left() throws InterruptedException {
        premises.endJvm();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        while (System.nanoTime() < deadline && ProcessHandle.allProcesses().anyMatch(this::isOurs)) TimeUnit.MILLISECONDS.sleep(50);
        return ProcessHandle.allProcesses().filter(this::isOurs).map(p -> p.pid() + " " + p.info().commandLine().orElse("")).toList();
    }

    private boolean isOurs(ProcessHandle p) {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/" + p.pid() + "/environ")), StandardCharsets.ISO_8859_1).contains("CASEBOOK_HOME=" + root);
        } catch (IOException e) {
            return false; // ended meanwhile, or not ours
        }
    }

    /** run_all, by a JVM that may have run it before. */
    public Ended run(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder jvm = jvm(List.of(), RunAllAgain.class.getName()).redirectError(ProcessBuilder.Redirect.INHERIT);
        try {
            return ended(premises.run(jvm, RUN_LIMIT_SECONDS, arguments));
        } catch (TimeoutException e) {
            throw stillRunning();
        }
    }

    /** run_all as a process of its own, for what its process alone can show. */
    Ended runAsProcess(String... arguments) throws IOException, InterruptedException { return await(start(Map.of(), arguments)); }

    Ended await(Process p) throws IOException, InterruptedException {
        if (p.waitFor(RUN_LIMIT_SECONDS, TimeUnit.SECONDS)) return ended(p.exitValue());
        p.destroyForcibly();
        throw stillRunning();
    }

    private AssertionError stillRunning() throws IOException { return new AssertionError("run_all did not end within " + RUN_LIMIT_SECONDS + " s; it said:\n" + output()); }

    private Ended ended(int exitCode) throws IOException {
        Map<String, String> verdicts = new TreeMap<>();
        Map<String, String> reasons = new TreeMap<>();
        Path summary = root.resolve("runs/latest/run.json");
        if (Files.exists(summary))
            for (JsonNode c : new ObjectMapper().readTree(summary.toFile()).path("cases")) {
                verdicts.put(c.path("name").asText(), c.path("verdict").asText());
                reasons.put(c.path("name").asText(), c.path("reason").asText(""));
            }
        return new Ended(exitCode, output(), verdicts, reasons);
    }

    String output() throws IOException { return Files.readString(root.resolve(RunAllAgain.OUTPUT)); }

    Path caseFolder(String name) { return root.resolve("runs/latest").resolve(name); }

    @Override public void close() { premises.leave(); }
}
