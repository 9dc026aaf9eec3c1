package cluster;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.TextFile;
import kit.os.ClassPath;

/** The lists of loaded classes that the JVMs of one program write into a folder, for its {@link ClassCache}. */
record ClassLists(Path folder) {
    private static final long QUIET_MS = 10_000;

    /** The option by which a JVM writes one. */
    String option() {
        return "-XX:DumpLoadedClassList=" + folder.resolve("%p.classes");
    }

    private Stream<Path> files() {
        return Leftovers.entries(folder).stream().filter(file -> file.toString().endsWith(".classes"));
    }

    /** Whether the process of the longest has ended, or loads no more classes: a shared server stays. */
    boolean areComplete() {
        return files().map(Path::toFile)
                .max(Comparator.comparingLong(File::length))
                .filter(list -> list.lastModified() < System.currentTimeMillis() - QUIET_MS
                        || ProcessHandle.of(Long.parseLong(list.getName().replaceAll("\\D", "")))
                                .isEmpty())
                .isPresent();
    }

    /** All as one list. Each numbers its classes, which only those of custom loaders need: these are left out. */
    Set<String> merged(List<Path> classPath) throws IOException {
        Set<String> lines = new LinkedHashSet<>();
        for (Path file : files().toList())
            for (String line : TextFile.lines(file)) if (!line.contains(" source: ")) lines.add(line.split(" id: ")[0]);
        var callers =
                lines.stream().filter(line -> line.startsWith("@lambda-proxy ")).map(line -> line.split(" ")[1]);
        try (var loader = ClassPath.loader(classPath, ClassLoader.getPlatformClassLoader())) {
            for (String name : callers.distinct().toList())
                try (var in = loader.getResourceAsStream(name + ".class")) {
                    if (in != null) lines.add("@cp " + name + lambdas(in.readAllBytes()));
                }
        }
        return lines;
    }

    /** Their places in the constant pool. A JVM lists these only as it exits, and ours are killed or still run. */
    private static String lambdas(byte[] type) {
        var places = new StringBuilder();
        for (var entry : ClassFile.of().parse(type).constantPool())
            if (entry instanceof InvokeDynamicEntry) places.append(' ').append(entry.index());
        return places.toString();
    }
}
