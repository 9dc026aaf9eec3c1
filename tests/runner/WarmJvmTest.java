package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import cluster.Interruptible;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kit.Leftovers;
import kit.Repository;
import kit.Unchecked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** (Linux: it reads /proc.) ./jbang leaves the JVM of a case to the next command; the kit is that of the tests. */
@Tag("long")
class WarmJvmTest {
    private static final int LIMIT_SECONDS = 300; // for one that hangs, not for a slow machine
    private static final int GONE_SECONDS = 10;
    private static final String JAVA = System.getProperty("java.home");
    private static final Sleepers SLEEPERS = new Sleepers(716);
    private static final String HOLDS = """
        kit.ChildProcess.of("sleep", "%s").start();
        c.step("holds on", () -> {
            Files.writeString(Path.of("data"), c.workspace().dataFolder().toString());
            Thread.sleep(60_000);
        });\
        """.formatted(SLEEPERS.argument());

    @TempDir
    Path temporary;

    private Path root;
    private int builds;

    /** What a command said, with the process that ran its case. */
    private record Said(int exitCode, String text) {
        String jvm() {
            return text.replaceAll("(?s).*JVM (\\d+).*", "$1");
        }
    }

    @BeforeEach
    void checkout() throws Exception {
        root = temporary.toRealPath();
        WrapperCheckout.in(root).write("jbang-catalog.json", "{\"aliases\": {}}");
        Files.createDirectories(root.resolve("expected"));
        Files.writeString(root.resolve("lib/Casebook.java"), "//GAV casebook:casebook:1\n");
        Path boot = Files.createDirectories(root.resolve("boot"));
        Files.writeString(boot.resolve("cp"), JAVA + "/release"); // JBang is there, and not needed
        build();
        shareCaches();
        withCase("");
    }

    /** Without them, each of the many JVMs here loads the kit from its jars, and compiles the same case. */
    private void shareCaches() throws IOException {
        SyntheticRepository.shareCaches(root);
        if (!Files.exists(RunnerClassCache.FILE)) return;
        Files.createDirectories(archive().getParent());
        Files.createSymbolicLink(archive(), RunnerClassCache.FILE);
    }

    private Path archive() {
        return root.resolve(".cache/start/kit.cache/kit.jsa");
    }

    /** What the wrapper keeps of a build of the kit. */
    private void build() throws IOException {
        List<String> lines = List.of(
                JAVA + "    " + root.resolve("boot"),
                JAVA + "/bin/java",
                "-Dcasebook.build=" + ++builds,
                "-Xlog:disable",
                "-classpath",
                System.getProperty("java.class.path"));
        Path kept = Files.createDirectories(root.resolve(".cache/start")).resolve("kit");
        Files.writeString(kept, String.join("\n", lines) + "\n");
    }

    private void withCase(String body) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("cases")).resolve("001_a.java"), """
            //DESCRIPTION A synthetic case.
            //JAVA 25+
            //RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
            //MAIN A
            //DEPS ../lib/Casebook.java
            //SYSTEM none
            import static org.hamcrest.Matchers.*;
            import java.nio.file.*;
            import kit.Case;
            class A {
                static int runs;
                static void main(String[] args) { Case.run(args, A::check); }
                static void check(Case c) throws Exception {
                    System.out.println("JVM " + ProcessHandle.current().pid() + " run " + ++runs);
                    c.check("it.runs", 1, is(1));
                    %s
                }
            }
            """.formatted(body));
    }

    @AfterEach
    void endDaemon() throws Exception {
        String jvm = waiting();
        if (!jvm.isEmpty()) {
            ProcessHandle.of(Long.parseLong(jvm)).ifPresent(ProcessHandle::destroyForcibly);
            assertEnded(jvm);
        }
        Leftovers.deleteTree(root.resolve(".cache")); // JUnit would warn of each link in it
    }

    private Process start(Map<String, String> environment, String... command) throws IOException {
        var builder = new ProcessBuilder(Interruptible.command(List.of(command)));
        builder.directory(root.toFile()).redirectErrorStream(true);
        Map<String, String> all = builder.environment();
        all.keySet().removeIf(name -> name.startsWith("CASEBOOK_") || name.startsWith("JBANG_") || name.equals("CI"));
        all.put("JAVA_HOME", JAVA);
        all.put("JBANG_BOOT_DIR", root.resolve("boot").toString());
        List<String> path = new ArrayList<>(List.of(all.get("PATH").split(File.pathSeparator)));
        path.removeIf(folder -> Files.exists(Path.of(folder, "jbang")));
        all.put("PATH", String.join(File.pathSeparator, path));
        all.putAll(environment);
        return builder.start();
    }

    /** Until its output ends: a JVM that stays must not hold it. */
    private Said run(Map<String, String> environment, String... command) throws Exception {
        Said said = ended(start(environment, command));
        await(() -> Leftovers.entries(desk().getParent()).stream().noneMatch(this::isBusy));
        return said;
    }

    /** A JVM becomes free only after its command has ended. A command that comes too early starts another one. */
    private boolean isBusy(Path folder) {
        String pid = Unchecked.orElse("", () -> Files.readString(folder.resolve("pid")));
        return !folder.equals(desk())
                && !pid.isBlank()
                && ProcessHandle.of(Long.parseLong(pid.strip())).isPresent();
    }

    private static Said ended(Process command) throws Exception {
        var text = new String(command.getInputStream().readAllBytes());
        assertThat(text, command.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS), is(true));
        return new Said(command.exitValue(), text);
    }

    private Said runCase(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("./jbang", "cases/001_a.java"));
        command.addAll(List.of(arguments));
        return run(Map.of(), command.toArray(String[]::new));
    }

    /** The JVM that waits for a command. */
    private Path desk() {
        return Leftovers.entries(root.resolve(".cache/start")).stream()
                .filter(f -> f.toString().contains("/warm-"))
                .findFirst()
                .orElse(root.resolve("none"))
                .resolve("open");
    }

    private String waiting() throws IOException {
        return Files.exists(desk()) ? Files.readString(desk().resolve("pid")).strip() : "";
    }

    private void assertWaits(String jvm) throws Exception {
        await(() -> !waiting().isEmpty());
        assertThat(waiting(), is(jvm));
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        await(GONE_SECONDS, condition);
    }

    private static void await(int seconds, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!condition.call() && System.nanoTime() < end) TimeUnit.MILLISECONDS.sleep(20);
    }

    private static void assertEnded(String jvm) throws Exception {
        Optional<ProcessHandle> process = ProcessHandle.of(Long.parseLong(jvm));
        await(() -> process.filter(ProcessHandle::isAlive).isEmpty());
        assertThat(process.filter(ProcessHandle::isAlive).isPresent(), is(false));
    }

    @Test
    void theNextCommandHasTheSameJvmAndNothingOfTheOneBefore() throws Exception {
        Said first = runCase();
        assertThat(first.text(), first.exitCode(), is(0));
        assertWaits(first.jvm());
        withCase("c.check(\"it.fails\", 1, is(2));");
        Said edited = runCase();
        assertThat(edited.text(), containsString("FAIL 001/it.fails"));
        assertThat(edited.text(), containsString("JVM " + first.jvm() + " run 1\n"));
        assertThat(edited.exitCode(), is(1));
        assertThat(runCase("--no-such-option").exitCode(), is(2));
        withCase("no java");
        Said refused = runCase();
        assertThat(refused.text(), refused.exitCode(), is(1));
        assertThat(refused.text(), containsString("001_a.java:16"));
        assertWaits(first.jvm());
    }

    private String workerOfARun() throws Exception {
        Said run = run(Map.of(), "./jbang", "run_all.java", "001");
        assertThat(run.text(), run.exitCode(), is(0));
        return new Said(0, Files.readString(root.resolve("runs/latest/001_a/output.log"))).jvm();
    }

    @Test
    void aRunLeavesItsWorkerToTheNextOne() throws Exception {
        Files.copy(Repository.find().root().resolve("run_all.java"), root.resolve("run_all.java"));
        String worker = workerOfARun();
        withCase("c.check(\"it.is-edited\", 1, is(1));");
        assertThat(workerOfARun(), is(worker));
        String jvm = runCase().jvm();
        assertThat(jvm, is(not(worker)));
        ProcessHandle.of(Long.parseLong(jvm)).orElseThrow().destroyForcibly();
        assertEnded(worker);
    }

    @Test
    void coloursAreForATerminal() throws Exception {
        Said coloured = run(Map.of("TERM", "xterm"), "script", "-qec", "./jbang cases/001_a.java", "/dev/null");
        assertThat(coloured.text(), containsString("\u001b[32mPASS"));
        Said plain = run(Map.of("TERM", "xterm"), "./jbang", "cases/001_a.java");
        assertThat(plain.text(), not(containsString("\u001b")));
        assertThat(plain.jvm(), is(coloured.jvm()));
    }

    @Test
    void anotherKitOrOtherSurroundingsHaveAnotherJvm() throws Exception {
        List<String> all = new ArrayList<>(List.of(runCase().jvm()));
        Files.writeString(root.resolve("lib/Casebook.java"), "//GAV casebook:casebook:2\n");
        build();
        all.add(runCase().jvm());
        all.add(run(Map.of("OWN", "1"), "./jbang", "cases/001_a.java").jvm());
        all.add(run(Map.of(), "sh", "-c", "umask 077; exec ./jbang cases/001_a.java")
                .jvm());
        all.add(run(Map.of(), "sh", "-c", "cd cases; exec ../jbang 001_a.java").jvm());
        assertThat(all.stream().distinct().toList(), is(all));
        for (String jvm : all.subList(0, 4)) assertEnded(jvm);
        assertWaits(all.getLast());
    }

    @Test
    void aCollectorOfTheUsersChoiceIsHeeded() throws Exception {
        withCase("");
        Said said = run(Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC"), "./jbang", "cases/001_a.java");
        assertThat(said.text(), said.exitCode(), is(0));
    }

    @Test
    void itEndsByItselfWhenTheKitIsEdited() throws Exception {
        long jvm = Long.parseLong(runCase().jvm());
        Files.writeString(root.resolve("lib/Casebook.java"), "//GAV casebook:casebook:2\n");
        ProcessHandle.of(jvm).orElseThrow().onExit().get(LIMIT_SECONDS, TimeUnit.SECONDS);
        assertThat(Files.exists(desk()), is(false));
        build();
    }

    @Test
    void aWordForbidsItAndEndsTheOneThatIsThere() throws Exception {
        assertThat(run(Map.of("CI", "true"), "./jbang", "cases/001_a.java").exitCode(), is(0));
        assertThat(waiting(), is(""));
        String jvm = runCase().jvm();
        assertWaits(jvm);
        Said alone = run(Map.of("CASEBOOK_WARM", "no"), "./jbang", "cases/001_a.java");
        assertThat(alone.jvm(), is(not(jvm)));
        assertThat(waiting(), is(""));
        assertEnded(jvm);
    }

    @Test
    void aCaseThatChangesItsJvmHasOneOfItsOwn() throws Exception {
        withCase("System.exit(7);");
        assertThat(runCase().exitCode(), is(7));
        withCase("new Thread(() -> { try { Thread.sleep(60_000); } catch (InterruptedException e) { } }).start();");
        assertThat(runCase().exitCode(), is(0));
        assertThat("a thread of the case is left in it", waiting(), is(""));
    }

    @Test
    void itHoldsNoFileOfTheCommand() throws Exception {
        Said locked = run(
                Map.of(),
                "sh",
                "-c",
                "exec 9>lock; flock 9; ./jbang cases/001_a.java; exec 9>&-; flock -n lock echo free");
        assertThat(locked.text(), containsString("\nfree\n"));
        assertWaits(locked.jvm());
    }

    /** Beside other tests, a process that gives way to all would not get done. */
    private Map<String, String> withoutNice() throws IOException {
        Path nice = Files.createDirectories(root.resolve("bin")).resolve("nice");
        Files.writeString(nice, "#!/bin/sh\nshift 2; exec \"$@\"\n");
        assertThat(nice.toFile().setExecutable(true), is(true));
        return Map.of("PATH", nice.getParent() + File.pathSeparator + System.getenv("PATH"));
    }

    @Test
    void aJvmThatWaitsWritesTheArchiveWithWhichLaterOnesBegin() throws Exception {
        Map<String, String> environment = withoutNice();
        Path archive = archive();
        Files.deleteIfExists(archive);
        String first = "";
        for (int i = 0; i < 3; i++)
            first = run(environment, "./jbang", "cases/001_a.java").jvm();
        await(LIMIT_SECONDS, () -> Files.exists(archive));
        assertWaits(first);
        Said other = runCase();
        assertThat(other.jvm(), is(not(first)));
        assertThat(Files.readString(Path.of("/proc", other.jvm(), "maps")), containsString(archive.toString()));
    }

    @Test
    void aJvmThatWaitsWritesTheClassCacheOfAServerInUse() throws Exception {
        run(withoutNice(), "./jbang", "cases/001_a.java");
        Path server = Files.createDirectories(root.resolve(".cache/scripts/server"));
        Files.writeString(server.resolve("command.json"), "[\"" + JAVA + "/bin/java\"]");
        Files.writeString(server.resolve("pid999999999.classes"), "java/lang/Object\n");
        Files.writeString(server.resolve("uses"), "..");
        await(LIMIT_SECONDS, () -> Files.exists(server.resolve("server.jsa")));
        assertThat(Leftovers.entries(server), hasItem(server.resolve("server.jsa")));
    }

    @Test
    void theCompilerIsReadyForAnEdit() throws Exception {
        run(Map.of("CASEBOOK_WARM", "no"), "./jbang", "cases/001_a.java");
        Files.deleteIfExists(archive()); // a JVM without it lists the classes that it loads
        Said second = runCase();
        assertThat("what is compiled is not compiled again", second.exitCode(), is(0));
        Path loaded = root.resolve(".cache/start/kit.cache/pid" + second.jvm() + ".classes");
        String javac = "com/sun/tools/javac/main/JavaCompiler ";
        assertThat(Files.readString(loaded), not(containsString(javac)));
        await(LIMIT_SECONDS, () -> Files.readString(loaded).contains(javac));
        assertThat(Files.readString(loaded), containsString(javac));
    }

    private Process holding() throws Exception {
        withCase(HOLDS);
        Process command = start(Map.of(), "./jbang", "cases/001_a.java");
        await(LIMIT_SECONDS, () -> root.resolve("data").toFile().length() > 0 && SLEEPERS.count() > 0);
        return command;
    }

    private ProcessHandle jvmOf(Process command) throws IOException {
        String pid =
                Files.readString(desk().resolveSibling(command.pid() + "/pid")).strip();
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    private void assertNothingLeft(ProcessHandle jvm) throws Exception {
        Path data = Path.of(Files.readString(root.resolve("data")));
        await(() -> SLEEPERS.count() == 0 && !Files.exists(data) && !jvm.isAlive());
        assertThat(SLEEPERS.count(), is(0L));
        assertThat(Files.exists(data), is(false));
        assertThat(jvm.isAlive(), is(false));
        Files.delete(root.resolve("data"));
        withCase("");
        assertThat(runCase().exitCode(), is(0));
        await(() -> !waiting().isEmpty());
        assertThat(Leftovers.entries(desk().getParent()), is(List.of(desk())));
    }

    @Test
    void whoeverIsKilledLeavesNothing() throws Exception {
        Process command = holding();
        ProcessHandle jvm = jvmOf(command);
        command.destroyForcibly();
        assertNothingLeft(jvm);

        command = holding();
        jvm = jvmOf(command);
        jvm.destroyForcibly();
        Said said = ended(command);
        assertThat(said.text(), said.exitCode(), is(137));
        assertNothingLeft(jvm);

        command = holding();
        jvm = jvmOf(command);
        command.destroyForcibly();
        jvm.destroyForcibly();
        assertNothingLeft(jvm);

        await(() -> !waiting().isEmpty());
        ProcessHandle idle = ProcessHandle.of(Long.parseLong(waiting())).orElseThrow();
        idle.destroyForcibly();
        idle.onExit().get(GONE_SECONDS, TimeUnit.SECONDS);
        assertThat(runCase().exitCode(), is(0));
    }

    @Test
    void ctrlCEndsTheCaseInOrder() throws Exception {
        Process command = holding();
        ProcessHandle jvm = jvmOf(command);
        new ProcessBuilder("kill", "-INT", String.valueOf(command.pid()))
                .start()
                .waitFor();
        Said said = ended(command);
        assertThat(said.text(), said.exitCode(), is(130));
        assertThat(said.text(), containsString("interrupted in step 'holds on'"));
        assertNothingLeft(jvm);
    }

    @Test
    void theFirstCommandOfAJvmHasItsStandardError() throws Exception {
        assertThat(run(Map.of(), "./jbang", "cases/001_a.java", "--sede").text(), containsString("Unknown option"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void aProcessThatGotThePidOfADeadDaemonIsLeftAlone(String warm) throws Exception {
        Process unrelated = new ProcessBuilder("sleep", "300").start();
        try {
            run(
                    Map.of(),
                    "bash",
                    "-c",
                    "d=.cache/start/warm-$UID/open; mkdir -p $d; mkfifo $d/in $d/out $d/err;" + " echo "
                            + unrelated.pid() + " >$d/pid");
            Said said = run(Map.of("CASEBOOK_WARM", warm), "./jbang", "cases/001_a.java");
            assertThat(said.text(), said.exitCode(), is(0));
            assertThat("the unrelated process runs", unrelated.isAlive(), is(true));
        } finally {
            unrelated.destroyForcibly();
        }
    }

    /** The bash 3.2 of macOS ends a command substitution at the bracket of a pattern that has no opening one. */
    @Test
    void noCasePatternEndsACommandSubstitution() throws IOException {
        var unbalanced = Pattern.compile("\\$\\([^)]*\\bcase \\S+ in [^(]").asPredicate();
        List<String> lines = new ArrayList<>(Files.readAllLines(root.resolve("jbang")));
        for (Path file : Leftovers.entries(root.resolve(WrapperCheckout.SHELL_FILES)))
            lines.addAll(Files.readAllLines(file));
        assertThat(lines.stream().filter(unbalanced).toList(), is(List.of()));
    }

    @Test
    void aVariableWithADotOrAnIgnoredSignalHasAnotherJvm() throws Exception {
        String usual = runCase().jvm();
        String ignoring = run(Map.of(), "sh", "-c", "trap '' INT; exec ./jbang cases/001_a.java")
                .jvm();
        assertThat(ignoring, is(not(usual)));
        String plain = runCase().jvm();
        String dotted = run(Map.of("a.b", "1"), "./jbang", "cases/001_a.java").jvm();
        assertThat(dotted, is(not(plain)));
        assertWaits(dotted);
    }

    @Test
    void aCaseCanReadItsInput() throws Exception {
        withCase("c.check(\"input.is-there\", IO.readln(), is(\"yes\"));");
        assertThat(
                run(Map.of(), "sh", "-c", "echo yes | ./jbang cases/001_a.java").exitCode(), is(0));
    }
}
