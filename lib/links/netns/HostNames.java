package links.netns;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import kit.ChildProcess;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.os.OperatingSystem;

/** Name resolution on the private network. Files are mounted over those of /etc in this JVM's mount namespace only. */
final class HostNames {
    private static RandomAccessFile hosts;

    private HostNames() {}

    /** Replaces the lines of the virtual hosts. */
    static synchronized void publish(String lines) {
        Unchecked.run("cannot publish host names", () -> {
            if (hosts == null) {
                hosts = mountedOver("/etc/hosts");
                // an empty file names the local server, so that other lookups fail at once and wait for no time-out
                if (Files.exists(Path.of("/etc/resolv.conf")))
                    mountedOver("/etc/resolv.conf").close();
            }
            Path setting = OperatingSystem.here().kernelSettings().resolve("kernel/hostname");
            String machine =
                    Files.readAllLines(setting, StandardCharsets.ISO_8859_1).getFirst();
            byte[] text = ("127.0.0.1 localhost\n" + lines + Endpoint.CLIENTS.address() + " " + machine + "\n")
                    .getBytes(StandardCharsets.UTF_8);
            hosts.seek(0);
            hosts.write(text);
            hosts.setLength(text.length);
        });
    }

    /** The file has no other name, so nothing is left of it when the namespace ends. */
    private static RandomAccessFile mountedOver(String target) throws IOException {
        Path file = Files.createTempFile("casebook-", ".hosts");
        try {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            ChildProcess.output(List.of(Namespaces.program("mount"), "--no-mtab", "--bind", file.toString(), target));
            return new RandomAccessFile(file.toFile(), "rw");
        } finally {
            Files.delete(file);
        }
    }
}
