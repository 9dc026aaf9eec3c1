package kit;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import kit.cleanup.CommandEnd;
import kit.cleanup.Lifeline;
import kit.os.ClassPath;
import kit.os.Namespaces;
import kit.pause.DeadlineClock;

/** Ends a case that needs a private network. Whoever started it starts it again, inside {@link Namespaces}. */
public final class Relaunch extends Inconclusive {
    Relaunch(String reason) {
        super(reason);
    }

    /** Runs the main class of the script inside, and returns its exit code. */
    public static int ofScript(Class<?> main, List<String> arguments) {
        ProcessBuilder jvm = jvmOf(main, List.of(), arguments);
        if (DeadlineClock.hasDebugAgent())
            System.err.println("The case starts again on a private network, where the debugger cannot follow it.");
        // the streams of a daemon are not those of its process
        return Unchecked.get(
                "cannot start the case on a private network",
                () -> await(Namespaces.start(CommandEnd.jvmStays() ? jvm.redirectErrorStream(true) : jvm.inheritIO())));
    }

    /** Runs a main class in a JVM like this one, but with further options, and returns its exit code. */
    public static int withOptions(Class<?> main, List<String> options, List<String> arguments) {
        return Unchecked.get(
                "cannot start a JVM",
                () -> await(jvmOf(main, options, arguments).inheritIO().start()));
    }

    private static ProcessBuilder jvmOf(Class<?> main, List<String> options, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(ChildProcess.OWN_JAVA, "--enable-native-access=ALL-UNNAMED"));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(Relaunch::isInherited)
                .forEach(command::add);
        command.addAll(options);
        // the same class path, which is a part of the key of what is cached
        command.addAll(List.of("-cp", ClassPath.OWN));
        if (main.getClassLoader() == ClassLoader.getSystemClassLoader()) command.add(main.getName());
        else
            command.addAll(List.of(
                    "runner.ScriptStart",
                    Repository.find().root().toString(),
                    ScriptFile.find().orElseThrow().toString()));
        command.addAll(arguments);
        ProcessBuilder jvm = ChildProcess.of(command);
        jvm.environment().put("CASEBOOK_HOME", Repository.find().root().toString());
        jvm.environment().put("CASEBOOK_FOLDER", Repository.find().folder().toString());
        return jvm;
    }

    /** Class archives and debugger ports belong to one JVM. */
    private static boolean isInherited(String option) {
        return !option.matches("-XX:.*(Archive|ClassList).*|-agentlib:.*|-Dcasebook\\.(tag|image|temporary)=.*");
    }

    private static int await(Process inner) throws IOException, InterruptedException {
        Thread forwardSignal = new Thread(() -> {
            inner.toHandle().destroy();
            Unchecked.await(inner::waitFor);
        });
        Runtime.getRuntime().addShutdownHook(forwardSignal);
        Lifeline.get().watch(inner);
        inner.getInputStream().transferTo(System.out);
        int exitCode = inner.waitFor();
        CommandEnd.removeHook(forwardSignal);
        return exitCode;
    }
}
