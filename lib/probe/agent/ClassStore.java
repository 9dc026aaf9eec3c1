package probe.agent;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;

/** Instruments each class once for all JVMs of a case. Doing so at each restart would double its time. */
final class ClassStore {
    private final File agentFolder;
    private final File folder;
    private UnaryOperator<byte[]> instrumenter;

    ClassStore(File agentFolder, File folder) {
        this.agentFolder = agentFolder;
        this.folder = folder;
    }

    InstrumentedClass get(String name, byte[] original) throws IOException, ReflectiveOperationException {
        CRC32 checksum = new CRC32();
        checksum.update(original, 0, original.length);
        File file = new File(folder, name.hashCode() + "_" + original.length + "_" + checksum.getValue());
        if (file.canRead()) return new InstrumentedClass(SharedFiles.read(file));
        byte[] encoded = instrumenter().apply(original);
        save(file, encoded);
        return new InstrumentedClass(encoded);
    }

    private static void save(File file, byte[] encoded) {
        File part = new File(file.getPath() + "." + System.nanoTime());
        try (FileOutputStream out = new FileOutputStream(part)) {
            out.write(encoded);
            Files.move(part.toPath(), file.toPath(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // a server that runs as another user may not write here, and only starts more slowly
        }
    }

    /** ASM gets a class loader of its own, since the server may have another release of it. */
    @SuppressWarnings("unchecked")
    private UnaryOperator<byte[]> instrumenter() throws IOException, ReflectiveOperationException {
        if (instrumenter != null) return instrumenter;
        URL[] jars = {
            new File(agentFolder, "agent.jar").toURI().toURL(),
            new File(agentFolder, "asm.jar").toURI().toURL()
        };
        instrumenter = (UnaryOperator<byte[]>) new URLClassLoader(jars, null)
                .loadClass("probe.agent.Instrumenter")
                .getConstructor()
                .newInstance();
        return instrumenter;
    }
}
