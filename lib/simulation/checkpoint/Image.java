package simulation.checkpoint;

import java.io.IOException;
import java.util.function.Consumer;
import simulation.io.SavedDescriptors;
import simulation.kernel.DrivenThread;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;

/** All that a new sandbox and a new kernel need to go on from a checkpoint. It never changes. */
final class Image {
    private final Consumer<Kernel> carriedState;
    private final int nextThreadId;
    private final SavedProcess command;

    /** Saving disturbs the processes, so their run cannot go on. */
    Image(Kernel kernel, SimThread caller, PageFile pages) throws IOException {
        Obstacles.requireNone(kernel, caller);
        carriedState = kernel.saveState();
        try (var ids = new ThreadIds(kernel)) {
            nextThreadId = ids.next();
        }
        command = new SavedProcess(kernel, kernel.processes().getFirst(), SavedDescriptors.of(kernel), pages);
    }

    /** The families are installed afterwards, so all processes are restored when they learn of the command's start. */
    void install(Kernel kernel) {
        carriedState.accept(kernel);
        new DiscardedPages(kernel).install();
        kernel.add(new Lifecycle() {
            @Override
            public void commandStarted(SimProcess started) {
                restore(kernel, started);
            }
        });
    }

    private void restore(Kernel kernel, SimProcess started) {
        try (var ids = new ThreadIds(kernel)) {
            command.restore(DrivenThread.takeOver(kernel, started), ids);
            ids.setNext(nextThreadId);
        } catch (IOException e) {
            kernel.fail("the checkpoint cannot be restored: " + e.getMessage());
        }
    }
}
