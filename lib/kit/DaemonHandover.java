package kit;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.os.OperatingSystem;

/**
 * Passes a case that a stock JBang has started to the wrapper's daemon, which has the kit loaded and compiled. This
 * JVM is replaced by the wrapper, so signals, streams and the exit code need no forwarding. If the daemon declines
 * the case, the wrapper starts this JVM's command again.
 */
final class DaemonHandover {
    /** The daemon calls {@code main} anew, so that must do nothing else. */
    private static final Pattern PLAIN_MAIN = Pattern.compile(
            "(?m)^\\s*static void main\\(String\\[] args\\)\\s*\\{\\s*Case\\.run\\(args, \\w+::\\w+\\);\\s*}");
    /** The daemon declines a case that needs more than the kit of a checkout. */
    private static final Pattern FURTHER_INPUT =
            Pattern.compile("(?m)^//(SOURCES|FILES|DEPS (?!\\S*lib/Casebook\\.java\\s*$))");
    /** The option that jbang.properties adds. */
    private static final String NEUTRAL_OPTION = "-Xlog:disable";

    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";
    private static final String TAKE_OVER = "--take-over";

    private DaemonHandover() {}

    /** Returns only if the case is to run in this JVM. */
    static void attempt(Class<?> mainClass, String[] arguments) {
        if (!isStartedByStockJbang() || "no".equals(System.getenv("CASEBOOK_WARM"))) return;
        if ("true".equals(System.getenv("CI"))) return;
        String source = ScriptFile.builtSource().orElse("");
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
        if (!suitsDaemon(source, options) || Stream.of(arguments).anyMatch(OperatingSystem::namesOpenFile)) return;
        Repository repository = Unchecked.orElse(null, UsageError.class, Repository::find);
        if (repository == null) return;
        Optional<Path> script = ScriptFile.withSource(source, repository);
        Path wrapper = repository.root().resolve("jbang");
        if (script.isEmpty() || !takesOver(wrapper)) return;

        List<String> java = new ArrayList<>(List.of(ChildProcess.OWN_JAVA));
        java.addAll(options);
        java.addAll(List.of("-classpath", System.getProperty("java.class.path"), mainClass.getName()));
        List<String> command = new ArrayList<>(List.of("env", "JAVA_HOME=" + System.getProperty("java.home"), "bash"));
        command.addAll(List.of(wrapper.toString(), TAKE_OVER, String.valueOf(java.size())));
        command.addAll(java);
        command.add(script.get().toString());
        command.addAll(List.of(arguments));
        replaceThisProcess(command);
    }

    /** The wrapper names the script in a property. */
    private static boolean isStartedByStockJbang() {
        return "bash".equals(System.getenv("JBANG_RUNTIME_SHELL")) && System.getProperty(ScriptFile.PROPERTY) == null;
    }

    /** The wrapper of an older checkout does not. Any wrapper needs a compiler. */
    private static boolean takesOver(Path wrapper) {
        return TextFile.orEmpty(wrapper).contains(TAKE_OVER)
                && Files.isExecutable(Path.of(ChildProcess.OWN_JAVA + "c"));
    }

    /** An option that the header does not give, such as a debugger's, is meant for this JVM. */
    private static boolean suitsDaemon(String source, List<String> jvmOptions) {
        List<String> declared = source.lines()
                .filter(line -> line.startsWith("//RUNTIME_OPTIONS "))
                .flatMap(line -> Pattern.compile("\\s+").splitAsStream(line))
                .toList();
        return PLAIN_MAIN.matcher(source).find()
                && source.indexOf("void main(") == source.lastIndexOf("void main(")
                && !FURTHER_INPUT.matcher(source).find()
                && jvmOptions.contains(NATIVE_ACCESS)
                && jvmOptions.stream().allMatch(option -> declared.contains(option) || option.equals(NEUTRAL_OPTION));
    }

    /** Returns where the system has no {@code execvp}, or that fails. */
    private static void replaceThisProcess(List<String> command) {
        Linker linker = Linker.nativeLinker();
        Optional<MemorySegment> execvp = linker.defaultLookup().find("execvp");
        if (execvp.isEmpty()) return;
        MethodHandle call = linker.downcallHandle(
                execvp.get(), FunctionDescriptor.ofVoid(ValueLayout.ADDRESS, ValueLayout.ADDRESS));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment words = arena.allocate(ValueLayout.ADDRESS, command.size() + 1L);
            for (int i = 0; i < command.size(); i++)
                words.setAtIndex(ValueLayout.ADDRESS, i, arena.allocateFrom(command.get(i)));
            call.invokeExact(arena.allocateFrom(command.getFirst()), words);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot start " + command.getFirst(), e);
        }
    }
}
