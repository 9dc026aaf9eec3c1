package simulation.io;

import simulation.kernel.Call;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import trace.ThreadFiles;

/** Keeps the descriptor tables in step with Linux, which still runs all of these calls. */
final class DescriptorCalls implements Lifecycle {
    private static final int CLONE_FILES = 0x400;
    private static final int CLOSE_RANGE_UNSHARE = 2;
    private static final int CLOSE_RANGE_CLOEXEC = 4;
    private static final int F_DUPFD = 0;
    private static final int F_GETFD = 1;
    private static final int F_SETPIPE_SZ = 1031;
    private static final int O_ASYNC = 020000;
    private static final int FIONBIO = 0x5421;
    private static final int FIOASYNC = 0x5452;
    /** The descriptors below it are the standard streams, and the pipe that reports a failed exec. */
    private static final int FIRST_OF_SPAWNER = 4;

    private final KernelFiles files;

    DescriptorCalls(KernelFiles files) {
        this.files = files;
    }

    void install(Kernel kernel) {
        kernel.add(this);
        kernel.handle(Sys.CLOSE, this::close);
        kernel.handleFirst(Sys.OPENAT, this::closeForSpawnHelper);
        kernel.handle(Sys.CLOSE_RANGE, this::closeRange);
        kernel.handleIf(Sys.UNSHARE, 0, CLONE_FILES, DescriptorCalls::unshare);
        kernel.handle(Sys.DUP, DescriptorCalls::duplicate);
        kernel.handle(this::replace, Sys.DUP2, Sys.DUP3);
        kernel.handle(Sys.FCNTL, this::fcntl);
        kernel.exempt(Sys.FCNTL, 1, F_GETFD, Flags.F_GETFL);
        kernel.handle(Sys.IOCTL, DescriptorCalls::ioctl);
    }

    @Override
    public void initStarted(SimThread init) {
        new Descriptors(files).addUser(init.process());
    }

    @Override
    public void processStarted(SimProcess child, SimThread creator) {
        Descriptors inherited = Descriptors.of(creator.process());
        Descriptors table = (child.cloneFlags() & CLONE_FILES) != 0 ? inherited : inherited.copy();
        table.addUser(child);
        if (table != inherited) HeldDescriptor.dropInherited(child, creator.process());
    }

    @Override
    public void programLoaded(SimThread thread) {
        Descriptors.unshare(thread.process()).dropClosed(thread.tracee().files());
        files.changed();
    }

    @Override
    public void threadEnded(SimThread thread) {
        HeldFile.release(thread);
    }

    @Override
    public void processEnded(SimProcess process) {
        Descriptors.of(process).removeUser();
        files.changed();
    }

    private void close(Call call) {
        Descriptors table = Descriptors.of(call.process());
        int descriptor = call.intArgument(0);
        HeldDescriptor.beforeClose(call, descriptor, files);
        table.set(descriptor, null);
        call.afterwards(() -> {
            // The descriptor may have been classified again while another family delayed the call.
            if (!(table.known(descriptor) instanceof VirtualFile)) table.set(descriptor, null);
            files.changed();
        });
    }

    private void closeRange(Call call) {
        long first = Integer.toUnsignedLong(call.intArgument(0));
        long last = Integer.toUnsignedLong(call.intArgument(1));
        int flags = call.intArgument(2);
        call.onResult(result -> {
            if (result < 0) return;
            if ((flags & CLOSE_RANGE_CLOEXEC) == 0)
                Descriptors.of(call.process()).clear(first, last);
            files.changed();
        });
        if ((flags & CLOSE_RANGE_UNSHARE) != 0) unshare(call); // its action on the result runs first
    }

    /** The JDK's helper lists the descriptors that it has inherited, to close them one by one. That would take long. */
    private void closeForSpawnHelper(Call call) {
        if (!call.process().name().equals("jspawnhelper")
                || !call.memory().readString(call.argument(1)).equals(ThreadFiles.OWN_DESCRIPTORS)
                || call.inject(Sys.CLOSE_RANGE, FIRST_OF_SPAWNER, Integer.MAX_VALUE, 0) < 0) return;
        Descriptors.of(call.process()).clear(FIRST_OF_SPAWNER, Integer.MAX_VALUE);
        files.changed();
    }

    private static void unshare(Call call) {
        if (call.process().threads().size() > 1) call.refuse("a thread with a descriptor table of its own");
        call.onResult(result -> {
            if (result == 0) Descriptors.unshare(call.process());
        });
    }

    private static void duplicate(Call call) {
        Descriptors table = Descriptors.of(call.process());
        if (!(table.known(call.intArgument(0)) instanceof VirtualFile file)) return;
        call.onResult(result -> {
            if (result >= 0) table.set((int) result, file);
        });
    }

    private void replace(Call call) {
        HeldDescriptor.beforeClose(call, call.intArgument(1), files);
        Descriptors table = Descriptors.of(call.process());
        call.onResult(result -> {
            if (result < 0) return;
            table.set((int) result, table.known(call.intArgument(0)));
            files.changed();
        });
    }

    private void fcntl(Call call) {
        switch (call.intArgument(1)) {
            case F_DUPFD, Flags.F_DUPFD_CLOEXEC -> duplicate(call);
            case F_SETPIPE_SZ -> call.afterwards(files::changed);
            case Flags.F_SETFL -> {
                setNonBlocking(call, (call.argument(2) & Flags.O_NONBLOCK) != 0);
                if ((call.argument(2) & O_ASYNC) != 0) refuseSigio(call);
            }
            default -> {}
        }
    }

    private static void ioctl(Call call) {
        switch (call.intArgument(1)) {
            case FIONBIO -> setNonBlocking(call, call.memory().readInt(call.argument(2)) != 0);
            case FIOASYNC -> {
                if (call.memory().readInt(call.argument(2)) != 0) refuseSigio(call);
            }
            default -> {
                VirtualFile file = Descriptors.virtual(call.process(), call.intArgument(0));
                if (file != null) file.ioctl(call);
            }
        }
    }

    private static void setNonBlocking(Call call, boolean value) {
        OpenFile file = Descriptors.argument(call, 0);
        if (file == null || file instanceof PlainFile || file.isNonBlocking() == value) return;
        call.onResult(result -> {
            if (result == 0) file.setNonBlocking(value);
        });
    }

    private static void refuseSigio(Call call) {
        if (Descriptors.argument(call, 0) instanceof VirtualFile file) call.refuse("O_ASYNC on " + file.name());
    }
}
