package crash.state;

import disk.Crash;
import disk.CrashKind;
import disk.Disk;
import disk.Image;
import java.util.ArrayList;
import java.util.List;

/** A crash just after the event at this position of a run. */
public record CrashState<P>(Run<P> run, int position, Crash crash) {
    /** The disk that the next process finds. After a kill, its unsynced data is still unsynced. */
    public Disk disk() {
        return run.recording().diskAt(position).after(crash);
    }

    public Image image() {
        return disk().visible();
    }

    /** The number of power losses that led here. */
    public int reboots() {
        return run.reboots() + (crash.kind() == CrashKind.KILL ? 0 : 1);
    }

    /** The crashes that led here, ending with this one. */
    public List<CrashState<P>> chain() {
        List<CrashState<P>> chain = run.origin().map(CrashState::chain).orElseGet(ArrayList::new);
        chain.add(this);
        return chain;
    }
}
