package simulation.checkpoint;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kit.os.OperatingSystem;
import simulation.io.SavedDescriptors;
import simulation.kernel.DrivenThread;
import simulation.kernel.Kernel;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.StartStack;
import simulation.kernel.Sys;
import trace.NativeFiles;

/** A process with its descendants. */
final class SavedProcess {
    private final int id;
    private final int session;
    private final int group;
    private final String program;
    private final StartStack start;
    private final SavedMemory memory;
    private final ProcessSettings settings;
    private final SavedDescriptors descriptors;
    private final List<SavedThread> threads = new ArrayList<>();
    private final List<SavedProcess> children = new ArrayList<>();

    SavedProcess(Kernel kernel, SimProcess process, SavedDescriptors descriptors, PageFile pages) throws IOException {
        this.descriptors = descriptors;
        var leader = DrivenThread.inCall(kernel, process.threads().getFirst());
        id = process.pid();
        session = process.session();
        group = process.group();
        program = NativeFiles.linkTarget(OperatingSystem.here().folder(process.outerPid()) + "/exe")
                .orElseThrow();
        start = leader.startStack();
        memory = new SavedMemory(process, pages);
        settings = new ProcessSettings(leader, DrivenThread.init(kernel));
        for (SimThread thread : process.threads()) threads.add(new SavedThread(DrivenThread.inCall(kernel, thread)));
        for (SimProcess child : process.children()) children.add(new SavedProcess(kernel, child, descriptors, pages));
    }

    /** Turns the new command into this process. */
    void restore(DrivenThread command, ThreadIds ids) throws IOException {
        restore(command, ids, descriptors.openAll(command));
    }

    /** The children come first, so that they inherit all open files and none of the settings. */
    private void restore(DrivenThread leader, ThreadIds ids, List<Integer> openFiles) throws IOException {
        if (session == id) leader.run(Sys.SETSID);
        else leader.run(Sys.SETPGID, 0, group);
        for (SavedProcess child : children) {
            ids.setNext(child.id);
            child.restore(leader.fork(), ids, openFiles);
        }
        leader.exec(program, start);
        memory.restore(leader);
        descriptors.arrange(leader, openFiles);
        settings.restore(leader);
        for (SavedThread thread : threads.subList(1, threads.size())) {
            ids.setNext(thread.id);
            thread.restore(leader.startThread(thread.tidAddress));
        }
        leader.emulate(Sys.SET_TID_ADDRESS, threads.getFirst().tidAddress);
        threads.getFirst().restore(leader);
    }
}
