package probe.agent;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Has each class of the server instrumented as it is loaded. */
public final class Agent implements ClassFileTransformer {
    private final Path folder;
    private final Pattern skipped;
    private final String kitLocation;
    private final BiFunction<byte[], List<String>, byte[]> instrumenter;
    /** The name and the source of each function, by its id. */
    private final List<String> functions = new ArrayList<>();

    private final Set<String> locations = new HashSet<>();

    /** ASM gets a class loader of its own, since the server may have another release of it. */
    @SuppressWarnings("unchecked")
    private Agent(Path folder) throws IOException, ReflectiveOperationException {
        this.folder = folder;
        List<String> lines = readLines(SharedFiles.SKIPPED);
        skipped = Pattern.compile(lines.get(0));
        kitLocation = lines.get(1);
        URL[] jars = {
            folder.resolve("agent.jar").toUri().toURL(),
            folder.resolve("asm.jar").toUri().toURL()
        };
        instrumenter = (BiFunction<byte[], List<String>, byte[]>) new URLClassLoader(jars, null)
                .loadClass("probe.agent.Instrumenter")
                .getConstructor()
                .newInstance();
    }

    /** A line that is still being written may end within a character, which must not throw. */
    private List<String> readLines(String file) throws IOException {
        String text = new String(Files.readAllBytes(folder.resolve(file)), StandardCharsets.UTF_8);
        return Arrays.asList(text.split("\n", -1));
    }

    public static void premain(String folder, Instrumentation jvm) {
        try {
            Hook.open(new File(folder));
            jvm.addTransformer(new Agent(new File(folder).toPath()));
        } catch (IOException | ReflectiveOperationException | SecurityException e) {
            System.err.println("casebook: this JVM runs without probes: " + e);
        }
    }

    /** The JVM ignores an exception, as for a method that would grow too large, and loads the class unchanged. */
    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        if (loader == null
                || name == null
                || skipped.matcher(name.replace('/', '.')).lookingAt()) return null;
        try {
            if (Class.forName(Hook.class.getName(), false, loader) != Hook.class) return null;
            boolean located = domain != null && domain.getCodeSource() != null;
            return instrument(
                    bytes, String.valueOf(located ? domain.getCodeSource().getLocation() : null));
        } catch (ClassNotFoundException | IOException e) {
            return null;
        }
    }

    private synchronized byte[] instrument(byte[] bytes, String location) throws IOException {
        if (location.equals(kitLocation)) return null; // it hosts a storage library
        int first = functions.size();
        byte[] changed = instrumenter.apply(bytes, functions);
        if (functions.size() > SharedFiles.MAX_FUNCTIONS) return null;
        StringBuilder events = new StringBuilder(locations.add(location) ? "code " + location + "\n" : "");
        for (String function : functions.subList(first, functions.size()))
            events.append("function ").append(function).append('\n');
        Hook.report(events.toString());
        List<String> wanted = readLines(SharedFiles.WANTED);
        for (int id = first; id < functions.size(); id++)
            if (wanted.contains(functions.get(id).split(" ", 2)[0])) Hook.arm(id);
        return changed;
    }
}
