package compile.incremental;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipFile;

/**
 * Records what a jar was built from. It is an entry of that jar, so the two cannot disagree.
 *
 * @param upstream the jars of the scripts that it depends on, relative to the cache
 * @param digests by source
 * @param sources by class
 */
record BuildIndex(List<String> upstream, Map<String, String> digests, Map<String, String> sources) {
    static final String ENTRY = "META-INF/casebook-build-index";

    /** Empty for a jar that is missing or damaged. */
    static Optional<BuildIndex> of(Path jar) {
        try (var zip = new ZipFile(jar.toFile())) {
            if (zip.getEntry(ENTRY) == null) return Optional.empty();
            var index = new BuildIndex(new ArrayList<>(), new HashMap<>(), new HashMap<>());
            new String(Jars.read(zip, zip.getEntry(ENTRY)), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(index::add);
            return Optional.of(index);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void add(String line) {
        String[] fields = line.split("\t", 3);
        switch (fields[0]) {
            case "upstream" -> upstream.add(fields[1]);
            case "source" -> digests.put(fields[2], fields[1]);
            case "class" -> sources.put(fields[1], fields[2]);
            default -> throw new IllegalStateException("unknown line in " + ENTRY + ": " + line);
        }
    }

    byte[] bytes() {
        List<String> lines = new ArrayList<>();
        upstream.forEach(jar -> lines.add("upstream\t" + jar));
        new TreeMap<>(digests).forEach((source, digest) -> lines.add("source\t" + digest + "\t" + source));
        new TreeMap<>(sources).forEach((name, source) -> lines.add("class\t" + name + "\t" + source));
        return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    }

    /** The number of these files that this build does not have. */
    long distanceTo(List<SourceFile> files) {
        return files.stream()
                .filter(file -> !file.digest.equals(digests.get(file.key)))
                .count();
    }
}
