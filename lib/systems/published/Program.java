package systems.published;

import java.nio.file.Path;
import kit.Skipped;
import kit.os.OperatingSystem;

/**
 * A server that no Maven repository has. Each of its releases is looked for on the PATH, by its name with the release behind it, such as {@code etcd-3.5.5}.
 *
 * @param releases where its makers have them, up to the number of one
 */
public record Program(String name, String releases) {
    public static final Program ETCD = new Program("etcd", "https://github.com/etcd-io/etcd/releases/tag/v");
    public static final Program NATS =
            new Program("nats-server", "https://github.com/nats-io/nats-server/releases/tag/v");

    /** @throws Skipped that says where to get it */
    public Path of(String release) {
        String file = name + "-" + release;
        return OperatingSystem.onPath(file)
                .orElseThrow(() -> new Skipped(file + " is not on the PATH: put " + name + " of " + releases + release
                        + " there under this name"));
    }
}
