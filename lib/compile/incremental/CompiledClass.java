package compile.incremental;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** A class file, with its internal name and the {@link SourceFile#key} of its source. */
record CompiledClass(String name, String source, byte[] bytes) {
    static Map<String, byte[]> byName(Collection<CompiledClass> classes) {
        Map<String, byte[]> all = new HashMap<>();
        classes.forEach(compiled -> all.put(compiled.name, compiled.bytes));
        return all;
    }

    /** Separate compilations cannot notice that two files declare the same class. */
    static void requireDistinct(Collection<CompiledClass> classes) {
        Map<String, String> sources = new HashMap<>();
        for (CompiledClass compiled : classes) {
            String other = sources.put(compiled.name, compiled.source);
            if (other != null)
                throw new BuildError("%s: error: duplicate class: %s, also in %s"
                        .formatted(compiled.source, compiled.name.replace('/', '.'), other));
        }
    }
}
