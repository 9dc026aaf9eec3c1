package compile.incremental;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Reads and writes jars. Builds are jars because the JVM's class data sharing does not accept folders. */
final class Jars {
    static final String CLASS = ".class";
    /** Equal entries give an equal jar. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private Jars() {}

    /** The class files by internal name. As on a class path, the first jar wins. */
    static Map<String, byte[]> classes(List<Path> jars) throws IOException {
        Map<String, byte[]> classes = new HashMap<>();
        for (Path jar : jars) {
            try (var zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    String name = entry.getName();
                    if (name.endsWith(CLASS))
                        classes.putIfAbsent(name.substring(0, name.length() - CLASS.length()), read(zip, entry));
                }
            }
        }
        return classes;
    }

    /** {@link ZipFile} verifies no checksum, and a damaged class would be copied into every later build. */
    static byte[] read(ZipFile zip, ZipEntry entry) throws IOException {
        try (var in = zip.getInputStream(entry)) {
            byte[] bytes = in.readAllBytes();
            var checksum = new CRC32();
            checksum.update(bytes);
            if (checksum.getValue() != entry.getCrc()) throw new ZipException(zip.getName() + " is damaged");
            return bytes;
        }
    }

    static byte[] pack(Map<String, byte[]> files, Optional<String> mainClass) throws IOException {
        Map<String, byte[]> entries = new TreeMap<>(files);
        for (String name : files.keySet()) {
            for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
                entries.put(name.substring(0, slash + 1), new byte[0]);
            }
        }
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(entry(JarFile.MANIFEST_NAME));
            manifest(mainClass).write(zip);
            for (var file : entries.entrySet()) {
                zip.putNextEntry(entry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static ZipEntry entry(String name) {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(ENTRY_TIME);
        return entry;
    }

    /** JBang rebuilds a jar that does not name its JDK. */
    private static Manifest manifest(Optional<String> mainClass) {
        var manifest = new Manifest();
        var attributes = manifest.getMainAttributes();
        attributes.putValue("Manifest-Version", "1.0");
        attributes.putValue("Build-Jdk", String.valueOf(Runtime.version().feature()));
        mainClass.ifPresent(name -> attributes.putValue("Main-Class", name));
        return manifest;
    }
}
