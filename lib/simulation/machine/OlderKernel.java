package simulation.machine;

import java.lang.module.ModuleDescriptor.Version;
import java.util.Optional;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;

/**
 * Before Linux 6.6, the tmpfs that stands in for ext4 lacks {@code O_DIRECT} and user attributes. Their errors would
 * look like a fault of the server, so the run ends with the cause.
 */
public final class OlderKernel {
    private static final Version COMPLETE = Version.parse("6.6");

    private OlderKernel() {}

    /** The features that a simulation lacks on this release, such as {@code 6.1.0-18-amd64}. */
    public static Optional<String> gaps(String release) {
        return Optional.of("O_DIRECT, extended attributes and the removal of outer folders need Linux " + COMPLETE)
                .filter(_ ->
                        Version.parse(release.replaceFirst("[^\\d.].*", "")).compareTo(COMPLETE) < 0);
    }

    static void install(Kernel kernel) {
        if (gaps(Hardware.KERNEL_RELEASE).isEmpty()) return;
        kernel.handle(
                call -> refuseOn(call, Errno.EOPNOTSUPP, "extended attributes"),
                Sys.SETXATTR,
                Sys.LSETXATTR,
                Sys.FSETXATTR);
        kernel.handle(call -> refuseOn(call, Errno.EIO, "removing an outer folder"), Sys.RMDIR, Sys.UNLINKAT);
    }

    private static void refuseOn(Call call, int errno, String feature) {
        call.onResult(result -> {
            if (result == -errno) refuse(call, feature);
        });
    }

    /** Does nothing on a newer kernel, where the error is the program's own. */
    static void refuse(Call call, String feature) {
        if (gaps(Hardware.KERNEL_RELEASE).isPresent()) call.refuse(feature + " before Linux " + COMPLETE);
    }
}
