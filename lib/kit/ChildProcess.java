package kit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.cleanup.Lifeline;
import kit.os.OperatingSystem;
import kit.simulated.Simulator;

/**
 * How this JVM starts others, servers and helpers alike: each carries the tag by which leftovers are found, and reaches its
 * neighbours on this machine without the proxy that is for the world. A JVM of ours takes none
 * of the options that the user has for theirs, but for what concerns the network.
 */
public final class ChildProcess {
    public static final String OWN_JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final List<String> OPTIONS_OF_JVMS =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final List<String> NOT_BY_PROXY = List.of("no_proxy", "NO_PROXY");
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "127.0.0.0/8", "::1");
    /** Else letters, digits and dates would be those of the user's language. */
    private static final List<String> LANGUAGE = List.of("-Duser.language=en", "-Duser.country=US");

    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";
    /** Without this option, a JVM delays its exit by 300 ms if a thread is blocked on a socket. */
    private static final List<String> QUICK_EXIT = List.of("-XX:UserThreadWaitAttemptsAtExit=1");

    private static final Set<String> JAVA = Set.of("java", "java.exe");
    private static final Set<String> JBANG = Set.of("jbang", "jbang.cmd");
    private static final Predicate<String> NETWORK = Pattern.compile(
                    "(https?|socks)\\.?([pP]roxy|nonProxy).*|java\\.net\\.useSystemProxies|javax\\.net\\.ssl\\.(trust|key)Store.*")
            .asMatchPredicate();

    private ChildProcess() {}

    /** The line of a helper on this JDK. It lives too briefly for the optimizing compiler or a verifier to pay. */
    public static List<String> java(String... words) {
        return Stream.concat(
                        Stream.of(
                                OWN_JAVA,
                                QUICK_COMPILER,
                                "-XX:+UseSerialGC",
                                "-XX:-UsePerfData",
                                "-XX:+UnlockDiagnosticVMOptions",
                                "-XX:-BytecodeVerificationRemote"),
                        Stream.of(words))
                .toList();
    }

    public static ProcessBuilder of(List<String> line) {
        return prepared(new ProcessBuilder(line));
    }

    static ProcessBuilder prepared(ProcessBuilder builder) {
        List<String> line = builder.command();
        Map<String, String> environment = builder.environment();
        environment.put(Lifeline.TAG_VARIABLE, Lifeline.get().tag());
        NOT_BY_PROXY.forEach(name -> environment.merge(name, String.join(",", LOOPBACK), ChildProcess::joined));
        int program = ours(line);
        if (program < 0) return builder;
        OPTIONS_OF_JVMS.forEach(environment::remove);
        List<String> network = network(System.getProperties());
        if (isJbang(line.get(program)) && !network.isEmpty())
            environment.put(OPTIONS_OF_JVMS.getFirst(), "\"" + String.join("\" \"", network) + "\"");
        if (!isJbang(line.get(program)))
            builder.command(Stream.of(
                            line.subList(0, program + 1),
                            LANGUAGE,
                            isShortLived(line, program) ? QUICK_EXIT : List.<String>of(),
                            SqliteLibrary.inherited(),
                            network,
                            line.subList(program + 1, line.size()))
                    .flatMap(List::stream)
                    .toList());
        return builder;
    }

    /** Another JDK may not know the option of a quick exit. In a simulation, it would change saved traces. */
    private static boolean isShortLived(List<String> line, int program) {
        return line.contains(QUICK_COMPILER)
                && !Simulator.isInside()
                && Unchecked.orElse(false, () -> Files.isSameFile(Path.of(line.get(program)), Path.of(OWN_JAVA)));
    }

    public static ProcessBuilder of(String... line) {
        return of(List.of(line));
    }

    /** How a program ended, and what it had said until then, errors among it. */
    public record Said(int exitCode, String text) {}

    /** Runs a program to its end. @throws IOException when it cannot be started */
    public static Said run(ProcessBuilder program) throws IOException {
        Process p = program.redirectErrorStream(true).start();
        String text = new String(p.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return Unchecked.get(() -> new Said(p.waitFor(), text));
    }

    /** Runs a program that has to succeed, and returns what it printed. */
    public static String output(List<String> line) {
        return output(of(line), Map.of());
    }

    /** As {@link #output(List)}, with further variables. */
    public static String output(ProcessBuilder program, Map<String, String> variables) {
        String name = program.command().getFirst();
        program.environment().putAll(variables);
        Said said = Unchecked.get("cannot run " + name, () -> run(program));
        if (said.exitCode() == 0) return said.text().strip();
        throw new SetupError(
                name + " exited with " + said.exitCode() + ": " + said.text().strip());
    }

    private static String joined(String given, String more) {
        var hosts =
                Stream.of((given + "," + more).split(",")).map(String::strip).filter(host -> !host.isEmpty());
        return String.join(",", hosts.distinct().toList());
    }

    /** Where the program stands, if it is a JVM of ours: the kit names it by its whole path; who wants one of their own writes {@code java}, or gives a script. */
    private static int ours(List<String> line) {
        int program = 0;
        while (program < line.size() - 1 && OperatingSystem.standsBefore(name(line.get(program)))) program++;
        String word = line.get(program);
        return Path.of(word).isAbsolute()
                        && (isJbang(word)
                                || JAVA.contains(name(word))
                                        && Path.of(word).getParent().endsWith("bin"))
                ? program
                : -1;
    }

    private static boolean isJbang(String word) {
        return JBANG.contains(name(word));
    }

    private static String name(String word) {
        return String.valueOf(Path.of(word).getFileName());
    }

    /** By which this JVM reaches the world, and whom it trusts there: that much holds for ours, too. */
    static List<String> network(Properties given) {
        return given.stringPropertyNames().stream()
                .filter(NETWORK)
                .sorted()
                .map(name -> "-D" + name + "=" + given.getProperty(name))
                .toList();
    }
}
