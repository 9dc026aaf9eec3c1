package crash.cause;

import crash.record.Event;
import crash.state.CrashState;
import disk.CrashKind;
import disk.FileOp;
import disk.Image;
import java.util.Optional;

/** The wording of explanations. */
final class Sentences {
    private Sentences() {}

    static String interrupted(Step opening, Optional<Step> closing) {
        String kill = opening.run() > 0 ? "after an earlier crash, a kill came " : "a kill came ";
        if (opening.isWrite()
                && closing.filter(step -> step.isWrite() && step.path().equals(opening.path()))
                        .isPresent()) return kill + "between two writes to " + quoted(opening.path());
        return closing.map(step -> kill + "between " + noun(opening) + " and " + noun(step, opening.path()))
                .orElse(kill + "after " + noun(opening));
    }

    static String endedEarly(Step write) {
        return "a kill ended " + noun(write) + " after some of its pages";
    }

    static String torn(LostCall lost) {
        if (!lost.partial()) return noun(lost.step()) + " was lost, but the file's new size or time reached the disk";
        return "only a part of " + noun(lost.step()) + " reached the disk";
    }

    static String unsynced(LostCall lost, Step dependent) {
        String path = lost.pathAt(dependent);
        String data = path.equals(dependent.path()) ? "its earlier data" : quoted(path);
        String sentence = clause(dependent) + " before " + (lost.isData() ? data : noun(lost.step())) + " was synced";
        if (lost.step().run() == dependent.run()) return sentence;
        return sentence + ": the recovery relied on a change that the killed process had left unsynced";
    }

    static String failedRun(CrashState<?> state) {
        return state.run()
                .origin()
                .map(origin -> "the run failed after it recovered from " + crash(origin))
                .orElse("the run failed without any crash");
    }

    static String undiagnosed(CrashState<?> state) {
        Image left = state.image();
        Image seen = state.run().recording().diskAt(state.position()).visible();
        if (state.crash().kind() == CrashKind.KILL || left.hash() != seen.hash())
            return crash(state) + "; the calls that matter were not determined";
        return crash(state) + "; it lost no bytes, but the boot id is new"
                + (left.stampsHash() == seen.stampsHash() ? "" : ", and a file has an older time of modification");
    }

    static String sync(String path, boolean folder, Step after) {
        String target = path.isEmpty() ? "the top folder" : (folder ? "the folder " : "") + quoted(path);
        String time = after.isCall() ? "after " + noun(after, path) : "at the start of the recovery";
        return "an fsync of " + target + " " + time + " (#" + after.number() + ")";
    }

    private static String crash(CrashState<?> state) {
        return state.crash().kind().description() + ", after "
                + noun(Timeline.of(state.run()).at(state.position()));
    }

    private static String noun(Step step) {
        return noun(step, "");
    }

    /** The file that the sentence has just mentioned becomes "it". */
    private static String noun(Step step, String mentioned) {
        String file = !mentioned.isEmpty() && step.path().equals(mentioned) ? "it" : quoted(step.path());
        return switch (step.event()) {
            case Event.Mark mark ->
                (mark.acknowledges() ? "the acknowledgement of " : "the start of ") + quoted(mark.activity());
            case Event.Output _ -> "the program's output";
            case Event.Call call ->
                switch (call.op()) {
                    case FileOp.Create _, FileOp.Symlink _, FileOp.Link _ -> "the creation of " + file;
                    case FileOp.Unlink _ -> "the deletion of " + file;
                    case FileOp.Rename _, FileOp.Exchange _ -> "the rename to " + file;
                    case FileOp.Write _ -> "a write to " + file;
                    case FileOp.Truncate _ -> "the truncation of " + file;
                    default -> "the " + call.name() + " of " + file;
                };
        };
    }

    private static String clause(Step step) {
        return switch (step.event()) {
            case Event.Mark mark -> quoted(mark.activity()) + (mark.acknowledges() ? " was acknowledged" : " began");
            case Event.Output _ -> "the program printed its output";
            case Event.Call call -> quoted(call.path()) + " was " + participle(call.op());
        };
    }

    private static String participle(FileOp op) {
        return switch (op) {
            case FileOp.Create _, FileOp.Symlink _ -> "created";
            case FileOp.Link _ -> "linked into place";
            case FileOp.Unlink _ -> "deleted";
            case FileOp.Rename _, FileOp.Exchange _ -> "renamed into place";
            case FileOp.Write _ -> "written";
            case FileOp.Truncate _ -> "truncated";
            case FileOp.Sync _, FileOp.SyncAll _ -> "synced";
            case FileOp.Close _ -> "closed";
            default -> "changed";
        };
    }

    private static String quoted(String name) {
        return "`" + (name.isEmpty() ? "." : name) + "`";
    }
}
