package runner;

import compile.CaseCompiler;
import compile.CompileError;
import compile.incremental.Build;
import compile.incremental.BuildError;
import compile.incremental.Builder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kit.Repository;
import kit.TestedSystems;
import kit.Unchecked;
import kit.os.ClassPath;

/** The current build of the kit during a watch. It is rebuilt in this JVM, whose javac is already loaded. */
final class WatchedKit {
    private final Path script;
    private final Builder builder;
    /** Includes deleted ones. */
    private final Set<Path> resources = new HashSet<>();

    private String classPath = ClassPath.OWN;
    private CaseCompiler caseCompiler;
    private boolean broken;

    WatchedKit(Repository repository) {
        script = repository.root().resolve("lib/Casebook.java");
        Path cache =
                Builder.cacheOf(TestedSystems.kit()).orElse(repository.cache().resolve("builds"));
        builder = new Builder(repository.jbang(), cache, _ -> {});
        caseCompiler = new CaseCompiler(repository);
    }

    String classPath() {
        return classPath;
    }

    /** It stays the same, and keeps its jars open, while only method bodies of the kit change. */
    CaseCompiler caseCompiler() {
        return caseCompiler;
    }

    /** Whether the last build failed, so that the class path is out of date. */
    boolean isBroken() {
        return broken;
    }

    boolean isResource(Path file) {
        if (!resources.contains(file)) listResources();
        return resources.contains(file);
    }

    private void listResources() {
        resources.addAll(Unchecked.orElse(List.of(), BuildError.class, () -> Builder.resourcesOf(script)));
    }

    /** Under a stock JBang, this is the full build that later ones start from. The first edit reports a mistake. */
    void warmUp() {
        Unchecked.orElse(null, RuntimeException.class, () -> builder.build(script));
    }

    void rebuild() {
        broken = true;
        try {
            Build build = builder.build(script);
            classPath = ClassPath.of(build.classPath());
            Path earlier = ClassPath.paths(caseCompiler.classPath()).getFirst();
            if (!Build.apiOf(build.jar()).equals(Build.apiOf(earlier)))
                caseCompiler = new CaseCompiler(caseCompiler.repository(), classPath);
            broken = false;
        } catch (BuildError | IOException e) {
            throw new CompileError("lib/ does not compile:\n" + e.getMessage());
        }
    }
}
