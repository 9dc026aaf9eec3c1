package simulation.machine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kit.Unchecked;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimThread;
import trace.FileStatus;
import trace.NativeFiles;

/** Carries the files of a sandbox over a checkpoint, with their times and inode numbers. */
record SandboxFiles(Kernel kernel, Sandbox sandbox, FileNumbers numbers, FileTimes times, OuterFiles outerFiles)
        implements Lifecycle {
    /** The JVM knows its open jars by their numbers, so the outer files that were used keep theirs, too. */
    private record Saved(List<SavedFolder> folders, Map<String, FileNumbers.Shown> used, FileNumbers.Shown limit) {}

    void install() {
        kernel.add(this);
        kernel.carry(Saved.class, () -> Unchecked.get(this::save));
    }

    private Saved save() throws IOException {
        List<SavedFolder> folders = new ArrayList<>();
        for (WritableFolder folder : sandbox.writableFolders)
            folders.add(new SavedFolder(sandbox, folder, numbers, times));
        Map<String, FileNumbers.Shown> used = new TreeMap<>();
        for (String path : outerFiles.used()) idOf(path).ifPresent(id -> used.put(path, numbers.shown(id)));
        return new Saved(folders, used, numbers.limit());
    }

    @Override
    public void initStarted(SimThread init) {
        kernel.find(Saved.class).ifPresent(saved -> Unchecked.run(() -> restore(saved)));
    }

    private void restore(Saved saved) throws IOException {
        numbers.continueAfter(saved.limit());
        for (int i = 0; i < saved.folders().size(); i++)
            saved.folders().get(i).restore(sandbox.writableFolders.get(i).shownIn(sandbox), numbers, times);
        saved.used().forEach((path, shown) -> idOf(path).ifPresent(id -> numbers.assign(id, shown)));
        outerFiles.used().addAll(saved.used().keySet());
    }

    private Optional<FileStatus.Id> idOf(String path) {
        return NativeFiles.status(sandbox.outerPath(path)).map(FileStatus::id);
    }
}
