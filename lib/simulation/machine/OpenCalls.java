package simulation.machine;

import java.util.Optional;
import simulation.io.Descriptors;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;
import trace.FileStatus;
import trace.NativeFiles;

/** Looks at each opened file. Linux resolves the path first, so no link or relative path leads past the checks. */
final class OpenCalls {
    private static final int ACCESS_MODE = 3;
    private static final int O_WRONLY = 1;
    private static final int O_CREAT = 0100;
    private static final int O_TRUNC = 01000;
    private static final int O_DIRECT = 040000;
    private static final int O_PATH = 010000000;
    private static final int PR_SET_DUMPABLE = 4;

    private final GeneratedFiles generated;
    private final FileTimes times;
    private final OuterFiles outerFiles;

    OpenCalls(GeneratedFiles generated, FileTimes times, OuterFiles outerFiles) {
        this.generated = generated;
        this.times = times;
        this.outerFiles = outerFiles;
    }

    void install(Kernel kernel) {
        kernel.handle(Sys.OPEN, call -> open(call, call.intArgument(1)));
        kernel.handle(Sys.OPENAT, call -> open(call, call.intArgument(2)));
        kernel.handle(Sys.OPENAT2, call -> open(call, call.memory().readInt(call.argument(2))));
        kernel.handle(Sys.CREAT, call -> open(call, O_WRONLY | O_CREAT | O_TRUNC));
        kernel.handle(Sys.PRCTL, OpenCalls::stayDumpable);
    }

    /** Only root could see the descriptors of a process that is not dumpable. */
    private static void stayDumpable(Call call) {
        if (call.intArgument(0) == PR_SET_DUMPABLE && call.argument(1) == 0) call.answer(0);
    }

    private void open(Call call, int flags) {
        if ((flags & O_PATH) != 0) return;
        String name = FileArgument.of(call).name(call);
        if (generated.has(name) && (flags & ACCESS_MODE) == 0) {
            call.answer(call.inject(Sys.OPEN, generated.push(call, name), flags));
            return;
        }
        call.onResult(result -> {
            if (result >= 0) inspect(call, (int) result, flags);
            else if (result == -Errno.ENOENT) outerFiles.missing(name);
            else if (result == -Errno.EINVAL && (flags & O_DIRECT) != 0) OlderKernel.refuse(call, "O_DIRECT");
        });
    }

    private void inspect(Call call, int descriptor, int flags) {
        String link = call.thread().tracee().files().pathOf(descriptor);
        Optional<String> target = NativeFiles.linkTarget(link);
        if (target.isEmpty()) return; // its path is too long for any of the files below
        String path = target.get();
        if (Randomness.DEVICES.contains(path)) {
            Descriptors.attach(call.process(), descriptor, Randomness.device(), flags);
        } else if (generated.replaces(path)
                && NativeFiles.status(link).filter(FileStatus::isRegular).isPresent()) {
            call.inject(Sys.CLOSE, descriptor);
            call.answer(call.inject(Sys.OPEN, generated.push(call, path), flags));
        } else {
            if ((flags & (O_CREAT | O_TRUNC)) != 0) times.opened(call.process(), descriptor);
            if ((flags & ACCESS_MODE) != O_WRONLY) outerFiles.opened(path);
        }
    }
}
