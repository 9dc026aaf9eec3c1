package lint;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.jar.JarFile;
import kit.Unchecked;

/** Reads classes for ArchUnit. */
final class Bytecode {
    private Bytecode() {}

    /** The classes of one jar, without its libraries. */
    static JavaClasses of(Path jar) {
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
        return Unchecked.get(() -> {
            try (var file = new JarFile(jar.toFile())) {
                return new ClassFileImporter().importJar(file);
            }
        });
    }
}
