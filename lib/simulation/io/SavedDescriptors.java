package simulation.io;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import simulation.kernel.DrivenThread;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;

/**
 * The open files of all processes at a checkpoint. The command opens them all again, and the other processes inherit
 * them. Each then moves its own to their descriptors, and closes the rest.
 */
public final class SavedDescriptors {
    /** The command has these open from its start. They are the first of the saved files. */
    static final List<Integer> STANDARD_STREAMS = List.of(0, 1, 2);

    private static final int F_SETFD = 2;
    private static final int FD_CLOEXEC = 1;

    final List<Opening> openings = new ArrayList<>();
    final SortedSet<Integer> nonBlockingFiles = new TreeSet<>();
    final List<Epoll.SavedInterest> interests = new ArrayList<>();

    /** The entries of each process by its id, in ascending order. */
    final Map<Integer, List<Entry>> tables = new HashMap<>();

    /** Opens the next saved file, or the next two if they are the ends of a pipe or of a socket pair. */
    interface Opening {
        List<Integer> open(DrivenThread thread) throws IOException;
    }

    record Entry(int descriptor, int file, boolean closesOnExec) {}

    SavedDescriptors() {}

    /** Empties the pipes, so the run cannot go on. */
    public static SavedDescriptors of(Kernel kernel) throws IOException {
        return new DescriptorSaver(kernel).save();
    }

    /** Returns the descriptor of each saved file. */
    public List<Integer> openAll(DrivenThread command) throws IOException {
        List<Integer> opened = new ArrayList<>(STANDARD_STREAMS);
        for (Opening opening : openings) opened.addAll(opening.open(command));
        for (int file : nonBlockingFiles) command.emulate(Sys.FCNTL, opened.get(file), Flags.F_SETFL, Flags.O_NONBLOCK);
        for (Epoll.SavedInterest interest : interests)
            interest.restore(file -> Descriptors.find(command.thread(), opened.get(file)));
        return opened;
    }

    /** Most files move upwards. So the highest come first, and few are in the way of another. */
    public void arrange(DrivenThread thread, List<Integer> opened) throws IOException {
        List<Integer> places = new ArrayList<>(opened);
        SortedSet<Integer> unwanted = new TreeSet<>(opened);
        for (Entry entry : tables.get(thread.process().pid()).reversed()) {
            int occupant = places.indexOf(entry.descriptor());
            if (occupant >= 0 && occupant != entry.file()) {
                places.set(
                        occupant,
                        thread.emulate(Sys.FCNTL, entry.descriptor(), Flags.F_DUPFD_CLOEXEC, entry.descriptor()));
                unwanted.add(places.get(occupant));
            }
            int source = places.set(entry.file(), entry.descriptor());
            if (source != entry.descriptor())
                thread.emulate(Sys.DUP3, source, entry.descriptor(), entry.closesOnExec() ? Flags.O_CLOEXEC : 0);
            else if (entry.closesOnExec()) thread.run(Sys.FCNTL, source, F_SETFD, FD_CLOEXEC);
            unwanted.remove(entry.descriptor());
        }
        for (int descriptor : unwanted) thread.emulate(Sys.CLOSE, descriptor);
    }
}
