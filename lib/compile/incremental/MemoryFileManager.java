package compile.incremental;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;

/** Puts sources and classes from memory in front of javac's class path, and collects its output in memory. */
final class MemoryFileManager extends ForwardingJavaFileManager<JavaFileManager> {
    private final Map<String, List<JavaFileObject>> packages = new HashMap<>();
    private final Map<JavaFileObject, String> binaryNames = new HashMap<>();
    private final List<CompiledClass> output = new ArrayList<>();

    MemoryFileManager(JavaFileManager libraries, List<SourceFile> sources, List<CompiledClass> classes) {
        super(libraries);
        sources.forEach(source -> add(source.primaryClass(), source));
        for (CompiledClass compiled : classes) {
            add(compiled.name(), new ClassObject(compiled.name()) {
                @Override
                public InputStream openInputStream() {
                    return new ByteArrayInputStream(compiled.bytes());
                }
            });
        }
    }

    private void add(String internalName, JavaFileObject file) {
        packages.computeIfAbsent(packageOf(internalName), _ -> new ArrayList<>())
                .add(file);
        binaryNames.put(file, internalName.replace('/', '.'));
    }

    static String packageOf(String internalName) {
        return internalName.substring(0, Math.max(0, internalName.lastIndexOf('/')));
    }

    List<CompiledClass> output() {
        return output;
    }

    @Override
    public Iterable<JavaFileObject> list(Location location, String packageName, Set<Kind> kinds, boolean recurse)
            throws IOException {
        if (location != StandardLocation.CLASS_PATH) return super.list(location, packageName, kinds, recurse);
        List<JavaFileObject> files = new ArrayList<>(packages.getOrDefault(packageName.replace('.', '/'), List.of()));
        super.list(location, packageName, Set.of(Kind.CLASS), recurse).forEach(files::add);
        return files;
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        String name = binaryNames.get(file);
        return name != null ? name : super.inferBinaryName(location, file);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(Location location, String className, Kind kind, FileObject source) {
        String name = className.replace('.', '/');
        return new ClassObject(name) {
            @Override
            public OutputStream openOutputStream() {
                return new ByteArrayOutputStream() {
                    @Override
                    public void close() {
                        output.add(new CompiledClass(name, ((SourceFile) source).key, toByteArray()));
                    }
                };
            }
        };
    }

    private static class ClassObject extends SimpleJavaFileObject {
        ClassObject(String internalName) {
            super(URI.create("memory:/" + internalName + Kind.CLASS.extension), Kind.CLASS);
        }
    }
}
