package compile.incremental;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.tools.JavaCompiler;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Runs javac on several cores. Each compiles a shard of the files, and reads only declarations from the others. */
record ShardedJavac(List<String> options, List<Path> classPath) {
    private static final int MAX_SHARDS = 4;
    private static final int MIN_FILES_PER_SHARD = 100;
    private static final long HEAP_PER_SHARD = 400L << 20;

    /** @param shards the number of compilers that produced the classes */
    record Result(boolean succeeded, String messages, List<CompiledClass> classes, int shards) {}

    static int shardsFor(int files) {
        Runtime runtime = Runtime.getRuntime();
        long affordable = Math.min(runtime.availableProcessors(), runtime.maxMemory() / HEAP_PER_SHARD);
        return Math.clamp(Math.min(affordable, files / MIN_FILES_PER_SHARD), 1, MAX_SHARDS);
    }

    /** After an error, one compiler takes all files, so that the outcome does not depend on the number of shards. */
    Result compile(List<SourceFile> files, List<CompiledClass> others, int shards) {
        if (shards > 1) {
            List<Result> results = IntStream.range(0, shards)
                    .parallel()
                    .mapToObj(i -> files.subList(i * files.size() / shards, (i + 1) * files.size() / shards))
                    .map(shard -> compileShard(shard, files, others))
                    .toList();
            if (results.stream().allMatch(Result::succeeded)) return merge(results);
        }
        return compileShard(files, List.of(), others);
    }

    private static Result merge(List<Result> results) {
        List<String> messages =
                results.stream().map(Result::messages).distinct().toList();
        List<CompiledClass> classes =
                results.stream().flatMap(result -> result.classes.stream()).toList();
        return new Result(true, String.join("", messages), classes, results.size());
    }

    Result compileShard(List<SourceFile> shard, List<SourceFile> declarations, List<CompiledClass> others) {
        if (shard.isEmpty()) return new Result(true, "", List.of(), 0);
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-implicit:none", "-Xprefer:source"));
        try (var libraries = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            libraries.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            var files = new MemoryFileManager(libraries, declarations, others);
            var messages = new StringWriter();
            boolean succeeded =
                    javac.getTask(messages, files, null, arguments, null, shard).call();
            return new Result(succeeded, messages.toString(), files.output(), 1);
        } catch (IllegalArgumentException e) {
            throw new BuildError("javac rejects the options " + options + ": " + e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
