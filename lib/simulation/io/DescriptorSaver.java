package simulation.io;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import kit.TextFile;
import kit.os.OperatingSystem;
import simulation.kernel.DrivenThread;
import simulation.kernel.Kernel;
import simulation.kernel.Memory;
import simulation.kernel.Native;
import simulation.kernel.NotRestorable;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import trace.NativeFiles;
import trace.ThreadFiles;

/** Finds out how each open file can be opened again, and which descriptors share it. */
final class DescriptorSaver {
    private static final int KCMP_FILE = 0;
    private static final int PIPE_BYTES = 1 << 16;

    private final Kernel kernel;
    private final FileQueries queries;
    private final SavedDescriptors saved = new SavedDescriptors();
    private final Map<Use, Integer> firstUses = new LinkedHashMap<>();
    private final Map<OpenFile, Integer> numbers = new LinkedHashMap<>();
    private final Map<String, Pipe> pipes = new HashMap<>();
    private int count = SavedDescriptors.STANDARD_STREAMS.size();

    /** A descriptor, with the name that Linux reports for its file. */
    private record Use(SimThread thread, int descriptor, String name) {
        static Use of(SimThread thread, int descriptor) {
            String link = thread.tracee().files().pathOf(descriptor);
            return new Use(thread, descriptor, NativeFiles.linkTarget(link).orElse("a file with a very long path"));
        }

        boolean sharesFileWith(Use other) {
            if (!name.equals(other.name)) return false;
            long order = Native.call(
                    Sys.KCMP, thread.outerTid(), other.thread.outerTid(), KCMP_FILE, descriptor, other.descriptor);
            if (order < 0) throw new NotRestorable("this machine does not allow the system call kcmp");
            return order == 0;
        }
    }

    /** The writing end is the saved file after the reading end. */
    private record Pipe(int readingEnd, ByteArrayOutputStream content) implements SavedDescriptors.Opening {
        @Override
        public List<Integer> open(DrivenThread thread) throws IOException {
            List<Integer> ends = thread.openPair(Sys.PIPE);
            if (content.size() > 0)
                thread.run(Sys.WRITE, ends.getLast(), thread.push(content.toByteArray()), content.size());
            return ends;
        }
    }

    DescriptorSaver(Kernel kernel) {
        this.kernel = kernel;
        queries = kernel.get(KernelFiles.class).queries();
    }

    SavedDescriptors save() throws IOException {
        for (int stream : SavedDescriptors.STANDARD_STREAMS)
            firstUses.put(Use.of(DrivenThread.init(kernel).thread(), stream), stream);
        for (SimProcess process : kernel.processes()) {
            SimThread thread = process.threads().getFirst();
            List<SavedDescriptors.Entry> table = new ArrayList<>();
            for (int descriptor : new TreeSet<>(thread.tracee().files().descriptors()))
                table.add(entryOf(Use.of(thread, descriptor)));
            saved.tables.put(process.pid(), table);
        }
        for (OpenFile file : numbers.keySet())
            if (file instanceof Epoll epoll) saved.interests.addAll(epoll.saveInterests(numbers));
        return saved;
    }

    private SavedDescriptors.Entry entryOf(Use use) throws IOException {
        Path details = OperatingSystem.here().folder(use.thread().outerTid()).resolve("fdinfo/" + use.descriptor());
        if (TextFile.of(details).contains("\nlock:")) throw new NotRestorable(use.name() + " is locked");
        ThreadFiles.Description description =
                use.thread().tracee().files().describe(use.descriptor()).orElseThrow();
        OpenFile file = Descriptors.find(use.thread(), use.descriptor());
        Use first = firstUses.keySet().stream()
                .filter(use::sharesFileWith)
                .findFirst()
                .orElse(use);
        if (!firstUses.containsKey(first)) firstUses.put(first, saveFile(use, file, description));
        int number = firstUses.get(first);
        numbers.put(file, number);
        if (file.isNonBlocking()) saved.nonBlockingFiles.add(number);
        return new SavedDescriptors.Entry(use.descriptor(), number, (description.flags() & Flags.O_CLOEXEC) != 0);
    }

    /** Returns the number of the saved file. */
    private int saveFile(Use use, OpenFile file, ThreadFiles.Description description) throws IOException {
        return switch (file) {
            case VirtualFile virtual -> add(virtual.save());
            case KernelFile end when end.kind() == KernelFile.Kind.PIPE -> savePipe(use, end);
            case KernelFile socket
            when hasLostPeer(use, socket) ->
                addPair(thread -> thread.openPair(Sys.SOCKETPAIR, Flags.AF_UNIX, Flags.SOCK_STREAM, 0));
            case PlainFile _ -> add(savePlain(use, description));
            default -> throw new NotRestorable(file.name() + " is open");
        };
    }

    private int add(SavedFile file) {
        saved.openings.add(thread -> List.of(file.open(thread)));
        return count++;
    }

    private int addPair(SavedDescriptors.Opening pair) {
        saved.openings.add(pair);
        count += 2;
        return count - 2;
    }

    private static SavedFile savePlain(Use use, ThreadFiles.Description description) {
        NamedFile file = NamedFile.of(use.name());
        Path link = Path.of(use.thread().tracee().files().pathOf(use.descriptor()));
        if (description.position() != 0 && Files.isDirectory(link))
            throw new NotRestorable(use.name() + " is being listed");
        return thread -> {
            int descriptor = file.open(thread, description.flags() & ~Flags.O_CLOEXEC);
            if (description.position() != 0) thread.run(Sys.LSEEK, descriptor, description.position());
            return descriptor;
        };
    }

    private int savePipe(Use use, KernelFile end) throws IOException {
        if (!pipes.containsKey(use.name())) {
            if (firstUses.keySet().stream().anyMatch(it -> it.name().equals(use.name())))
                throw new NotRestorable("the standard output is open under a path");
            pipes.put(use.name(), new Pipe(count, new ByteArrayOutputStream()));
            addPair(pipes.get(use.name()));
        }
        Pipe pipe = pipes.get(use.name());
        if (end.allows(true)) return pipe.readingEnd() + 1;
        int length = queries.unreadBytes(use.thread(), use.descriptor());
        if (length > PIPE_BYTES) throw new NotRestorable("an enlarged pipe holds data");
        ByteBuffer unread = DrivenThread.inCall(kernel, use.thread())
                .query(Sys.READ, length, into -> new long[] {use.descriptor(), into, length});
        pipe.content().writeBytes(Memory.bytesOf(unread));
        return pipe.readingEnd();
    }

    /** The JDK keeps such a socket for closing its channels. */
    private boolean hasLostPeer(Use use, KernelFile socket) {
        return socket.kind() == KernelFile.Kind.STREAM_SOCKET
                && socket.has(Events.HUP)
                && socket.has(Events.RDHUP)
                && queries.unreadBytes(use.thread(), use.descriptor()) == 0;
    }
}
