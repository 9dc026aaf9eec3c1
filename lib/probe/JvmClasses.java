package probe;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The methods that agents have reported, and all others in the jars and folders from which those came. */
final class JvmClasses implements FunctionTable {
    private final Map<String, String> sources = new ConcurrentHashMap<>();
    private final Map<String, String> packages = new ConcurrentHashMap<>();
    private final Set<String> locations = ConcurrentHashMap.newKeySet();
    private final Set<String> scanned = new HashSet<>();

    void addLocation(String url) {
        locations.add(url);
    }

    void addLoaded(String function, String source) {
        add(function);
        if (!source.isEmpty()) sources.putIfAbsent(function, source);
    }

    private void add(String function) {
        String owner = StringUtils.substringBeforeLast(function, ".");
        packages.put(function, owner.contains(".") ? StringUtils.substringBeforeLast(owner, ".") : "(default)");
    }

    @Override
    public synchronized Map<String, String> ownFunctions() {
        for (String url : locations) if (url.startsWith("file:") && scanned.add(url)) scan(url);
        return packages;
    }

    private void scan(String url) {
        try {
            Path location = Path.of(URI.create(url));
            if (Files.isDirectory(location)) scanTree(location);
            else
                try (var jar = FileSystems.newFileSystem(location)) {
                    scanTree(jar.getPath("/"));
                }
        } catch (IOException | RuntimeException _) {
            // as for a source file, or a jar that is gone: only its loaded classes are known
        }
    }

    private void scanTree(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(it -> it.toString().endsWith(".class")).toList()) {
                String owner = StringUtils.substringBeforeLast(
                                root.relativize(file).toString(), ".")
                        .replace('/', '.');
                if (owner.startsWith("META-INF")
                        || OwnCode.JVM_LIBRARIES.matcher(owner).lookingAt()) continue;
                for (MethodModel method : ClassFile.of().parse(file).methods())
                    if (method.code().isPresent() && !method.flags().has(AccessFlag.BRIDGE))
                        add((owner + "." + method.methodName().stringValue()).replace(' ', '_'));
            }
        }
    }

    @Override
    public boolean has(String function) {
        return hasLoaded(function) || ownFunctions().containsKey(function);
    }

    @Override
    public boolean hasLoaded(String function) {
        return packages.containsKey(function);
    }

    @Override
    public Optional<String> source(String function) {
        return Optional.ofNullable(sources.get(function));
    }
}
