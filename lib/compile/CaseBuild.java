package compile;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A compiled case, and the JVM that it needs.
 *
 * @param classes a folder or a jar
 * @param libraries they come before those of the kit on the class path
 * @param mayShareJvm whether it is known to run in a JVM of other cases as it would alone
 */
public record CaseBuild(Path classes, List<Path> libraries, List<String> jvmOptions, boolean mayShareJvm) {
    /** Adds JVM options, which those of the case override. */
    public CaseBuild withDefaults(List<String> options) {
        List<String> all = Stream.concat(options.stream(), jvmOptions.stream()).toList();
        return new CaseBuild(classes, libraries, all, mayShareJvm && options.isEmpty());
    }
}
