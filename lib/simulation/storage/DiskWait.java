package simulation.storage;

import crash.live.DiskCall;
import disk.live.Refused;
import java.io.IOException;
import java.util.List;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Wait;

/** Holds back the result of a call that has run, until its time has passed and its disks let it return. */
record DiskWait(Kernel kernel, Disks disks, List<DiskCall> parts, long deadline, long result) implements CallHandler {
    @Override
    public void handle(Call call) throws IOException {
        parts.removeIf(part -> !disks.isMounted(part.disk));
        parts.forEach(DiskCall::noticeStall);
        try {
            if (parts.stream().anyMatch(DiskCall::isAborted)) call.fail(Errno.EIO);
            else if (kernel.now() < deadline) call.block(waitFor("a sync").until(deadline));
            else if (finish()) call.answer(result);
            else call.block(waitFor("a disk that is stalled or has no power"));
        } catch (Refused e) {
            call.fail(e.errno);
        }
        if (call.isAnswered()) disks.log.returned(call);
    }

    private boolean finish() throws IOException {
        for (DiskCall part : parts) if (!part.finish()) return false;
        return true;
    }

    private Wait waitFor(String description) {
        Wait wait = Wait.of(description).uninterruptible().onWake(this);
        return parts.isEmpty() ? wait : wait.on(disks.commands);
    }
}
