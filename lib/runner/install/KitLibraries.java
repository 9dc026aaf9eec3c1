package runner.install;

import compile.CompileError;
import compile.Jbang;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import kit.Repository;
import kit.SetupError;
import kit.Unchecked;

/** The coordinates of the kit's direct and indirect libraries, in the versions that a checkout runs with. */
record KitLibraries(List<String> all) {
    /** Users choose their logging back end and their release of JUnit. */
    private static final Pattern LEFT_TO_USER =
            Pattern.compile("org\\.slf4j:slf4j-nop|org\\.(junit|opentest4j|apiguardian)");

    /** The groups or artifacts that any case may need. {@link kit.verdict.ClientLibrary} has the rest. */
    private static final List<String> CORE = List.of(
            "com.fasterxml.jackson.core",
            "com.fasterxml.jackson.dataformat",
            "com.google.code.gson",
            "com.google.errorprone",
            "com.google.guava",
            "com.squareup.okhttp3",
            "com.squareup.okio",
            "eu.rekawek.toxiproxy",
            "info.picocli",
            "net.fornwall",
            "org.apache.commons:commons-lang3",
            "org.hamcrest",
            "org.hdrhistogram",
            "org.jetbrains.kotlin",
            "org.ow2.asm",
            "org.yaml",
            "us.bpsm");

    /** JBang resolves them without a build. The running class path would also have the libraries of its script. */
    static KitLibraries of(Repository repository) {
        List<String> pinned = repository.libraries();
        List<Path> jars = Unchecked.reword(
                CompileError.class,
                () -> new Jbang(repository).jars(repository.root().resolve("lib/Casebook.java"), pinned),
                e -> new SetupError("cannot list the libraries of the kit: " + e.getMessage(), e));
        int rootDepth = depthOfMavenRepository(jars, pinned);
        return new KitLibraries(jars.stream()
                .map(jar -> coordinates(jar.getParent(), rootDepth))
                .filter(LEFT_TO_USER.asPredicate().negate())
                .toList());
    }

    List<String> core() {
        return all.stream()
                .filter(library -> CORE.stream().anyMatch(name -> library.startsWith(name + ":")))
                .toList();
    }

    /** A path does not show where the group begins, except for a library whose coordinates are known. */
    private static int depthOfMavenRepository(List<Path> jars, List<String> pinned) {
        for (String library : pinned) {
            String[] part = library.split(":", -1);
            Path folder = Path.of(part[0].replace('.', '/'), part[1], part[2]);
            for (Path jar : jars)
                if (jar.getParent().endsWith(folder)) return jar.getParent().getNameCount() - folder.getNameCount();
        }
        throw new SetupError("the libraries of the kit are not in a Maven repository: " + jars);
    }

    private static String coordinates(Path versionFolder, int rootDepth) {
        Path artifactFolder = versionFolder.getParent();
        Path group = artifactFolder.subpath(rootDepth, artifactFolder.getNameCount() - 1);
        return group.toString().replace(File.separatorChar, '.') + ":" + artifactFolder.getFileName() + ":"
                + versionFolder.getFileName();
    }
}
