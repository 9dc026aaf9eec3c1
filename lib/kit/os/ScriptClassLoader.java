package kit.os;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;

/**
 * Loads a case or a driver. If it brings gRPC, Protocol Buffers or Guava, it gets its own version: client libraries
 * need the one that they were built for, and no type of these appears in the kit's API.
 */
final class ScriptClassLoader extends URLClassLoader {
    private static final String SERVICES = "META-INF/services/";
    /** For the package of each library, a class that all its versions have. */
    private static final Map<String, String> LIBRARIES = Map.of(
            "io.grpc.",
            "io/grpc/Status.class",
            "com.google.protobuf.",
            "com/google/protobuf/ByteString.class",
            "com.google.rpc.",
            "com/google/rpc/Status.class",
            "com.google.api.",
            "com/google/api/Http.class",
            "com.google.type.",
            "com/google/type/Date.class",
            "com.google.gson.",
            "com/google/gson/Gson.class",
            "com.google.common.",
            "com/google/common/base/Preconditions.class",
            "com.google.thirdparty.",
            "com/google/common/base/Preconditions.class");

    static {
        registerAsParallelCapable();
    }

    private final List<String> ownPackages;

    ScriptClassLoader(URL[] urls, ClassLoader parent) {
        super(urls, parent);
        ownPackages = LIBRARIES.keySet().stream()
                .filter(name -> findResource(LIBRARIES.get(name)) != null)
                .toList();
    }

    private boolean isOwn(String name) {
        return ownPackages.stream().anyMatch(name::startsWith);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isOwn(name)) return super.loadClass(name, resolve);
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    /** The kit's gRPC providers do not fit another version. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        boolean ownService = name.startsWith(SERVICES) && isOwn(name.substring(SERVICES.length()));
        return ownService ? findResources(name) : super.getResources(name);
    }
}
