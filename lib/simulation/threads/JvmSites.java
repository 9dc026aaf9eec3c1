package simulation.threads;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import probe.ClassSites;
import probe.ClassSites.Site;
import probe.agent.SiteMemory;
import simulation.kernel.SimThread;

/** The sites of one JVM by their ids, and the simulator's side of its {@link SiteMemory}. */
final class JvmSites implements AutoCloseable {
    private final Arena arena = Arena.ofShared();
    private final ByteBuffer memory;
    private final List<Site> sites = new ArrayList<>();
    private final ListMultimap<String, Integer> idsByFunction = ArrayListMultimap.create();
    private final Map<Integer, Predicate<SimThread>> actions = new HashMap<>();
    private final boolean coversLibraries;
    private int allowedVisits;

    /** A hunt leaves general libraries unchanged, since it selects only the server's own functions. */
    JvmSites(Path file, boolean coversLibraries) throws IOException {
        this.coversLibraries = coversLibraries;
        try (var channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, SiteMemory.BYTES, arena)
                    .asByteBuffer()
                    .order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    Site get(int id) {
        return sites.get(id);
    }

    List<Integer> idsIn(String function) {
        return idsByFunction.get(function);
    }

    int count() {
        return sites.size();
    }

    /** A thread is about to run. */
    void beginTurn(int visits) {
        allowedVisits = visits;
        memory.putInt(SiteMemory.VISITS_LEFT, visits);
        memory.putInt(SiteMemory.REQUEST, SiteMemory.NO_REQUEST);
    }

    int request() {
        return memory.getInt(SiteMemory.REQUEST);
    }

    /** The last sites of the turn that has just ended, in their order. */
    Stream<Site> latestVisits(int limit) {
        int left = memory.getInt(SiteMemory.VISITS_LEFT);
        int visits = Math.clamp((long) allowedVisits - left, 0, limit);
        return IntStream.rangeClosed(1, visits)
                .map(i -> memory.getInt(SiteMemory.logEntry(left + visits - i)))
                .filter(id -> id < sites.size())
                .mapToObj(sites::get);
    }

    /** Serves {@link SiteMemory#INSTRUMENT}, and returns the ids of the new sites. */
    IntStream instrumentClass() {
        int firstId = sites.size();
        byte[] original = new byte[memory.getInt(SiteMemory.CLASS_LENGTH)];
        memory.get(SiteMemory.CLASS_FILE, original).putInt(SiteMemory.CLASS_LENGTH, 0);
        ClassSites.of(original, firstId, coversLibraries).filter(this::fits).ifPresent(changed -> {
            memory.put(SiteMemory.CLASS_FILE, changed.classFile());
            memory.putInt(SiteMemory.CLASS_LENGTH, changed.classFile().length);
            sites.addAll(changed.sites());
        });
        for (int id = firstId; id < sites.size(); id++)
            idsByFunction.put(sites.get(id).function(), id);
        return IntStream.range(firstId, sites.size());
    }

    private boolean fits(ClassSites changed) {
        return changed.classFile().length <= SiteMemory.MAX_CLASS_BYTES
                && sites.size() + changed.sites().size() <= SiteMemory.MAX_SITES;
    }

    /** The action runs once, at that pass from now. It returns whether it has held the thread. */
    void arm(int id, byte pass, Predicate<SimThread> action) {
        if (!arena.scope().isAlive()) return;
        memory.put(SiteMemory.PASSES + id, pass);
        actions.put(id, action);
    }

    /** The site may have been armed again since it has asked, and then asks twice for one action. */
    Predicate<SimThread> takeAction(int id) {
        return Objects.requireNonNullElse(actions.remove(id), _ -> false);
    }

    @Override
    public void close() {
        arena.close();
    }
}
