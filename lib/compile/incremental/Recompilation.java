package compile.incremental;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compiles the files that differ from an earlier build, and then those that they affect, until none is left. */
final class Recompilation {
    /** An earlier build: the digests of its sources, its classes, the upstream classes that it saw, and its API id. */
    record Base(
            Map<String, String> digests,
            List<CompiledClass> classes,
            Map<String, byte[]> upstream,
            Optional<String> api) {
        static final Base NONE = new Base(Map.of(), List.of(), Map.of(), Optional.empty());

        /** Its API id, if these classes have the same declarations. */
        Optional<String> apiSharedWith(List<CompiledClass> others) {
            return api.filter(
                    _ -> new ApiChanges(CompiledClass.byName(classes), CompiledClass.byName(others)).isEmpty());
        }
    }

    /** All classes of the project, and the files that had to be compiled for them. */
    record Outcome(List<CompiledClass> classes, List<SourceFile> compiled, ShardedJavac.Result javac) {}

    private final ShardedJavac javac;
    private final List<SourceFile> sources;
    private final Base base;
    private final Map<String, byte[]> upstream;
    private final Set<String> upToDate = new HashSet<>();

    Recompilation(ShardedJavac javac, List<SourceFile> sources, Base base, Map<String, byte[]> upstream) {
        this.javac = javac;
        this.sources = sources;
        this.base = base;
        this.upstream = upstream;
        for (SourceFile source : sources) {
            if (source.digest.equals(base.digests.get(source.key))) upToDate.add(source.key);
        }
    }

    /** Each round includes the files of the rounds before, which may have seen outdated classes. */
    Outcome run() {
        Map<String, byte[]> before = together(base.upstream, base.classes);
        while (true) {
            List<SourceFile> stale = sources.stream()
                    .filter(file -> !upToDate.contains(file.key))
                    .toList();
            List<CompiledClass> classes = new ArrayList<>(base.classes);
            classes.removeIf(compiled -> !upToDate.contains(compiled.source()));
            ShardedJavac.Result result = compile(stale, classes);
            if (!result.succeeded()) {
                upToDate.clear();
                continue;
            }
            classes.addAll(result.classes());
            CompiledClass.requireDistinct(classes);
            Map<String, byte[]> after = together(upstream, classes);
            if (!invalidate(before, after)) return new Outcome(classes, stale, result);
            before = after;
        }
    }

    /** Returns whether the changes affect further files. */
    private boolean invalidate(Map<String, byte[]> before, Map<String, byte[]> after) {
        if (upToDate.isEmpty()) return false;
        List<SourceFile> candidates =
                sources.stream().filter(file -> upToDate.contains(file.key)).toList();
        List<SourceFile> affected = new ApiChanges(before, after).affected(candidates);
        affected.forEach(file -> upToDate.remove(file.key));
        return !affected.isEmpty();
    }

    /** Throws if an error is certain. A failed result means that only a clean build can decide. */
    private ShardedJavac.Result compile(List<SourceFile> files, List<CompiledClass> kept) {
        ShardedJavac.Result result = javac.compile(files, kept, ShardedJavac.shardsFor(files.size()));
        if (result.succeeded()) return result;
        if (!kept.isEmpty()) {
            // A kept class may be outdated, and cause an error that its source would not.
            ShardedJavac.Result againstSources = javac.compileShard(files, sources, List.of());
            if (!againstSources.messages().equals(result.messages())) return againstSources;
        }
        throw new BuildError(result.messages().stripTrailing());
    }

    private static Map<String, byte[]> together(Map<String, byte[]> upstream, List<CompiledClass> own) {
        Map<String, byte[]> all = new HashMap<>(upstream);
        all.putAll(CompiledClass.byName(own));
        return all;
    }
}
