package kit.cleanup;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import kit.Leftovers;
import kit.Removal;
import kit.Unchecked;

/**
 * Runs beside a process that starts servers and cleans up after it when it is gone, even by kill -9.
 * Reads lines from its standard input (see {@link Lifeline}); at the end of the input it ends what is still
 * registered or carries the tag, then deletes folders and keys. It needs no shell, so it works wherever Java does.
 * One starts with every JVM of the kit: plain loops take it half of the CPU time that streams did.
 */
public final class Reaper {
    /** Its first line. */
    static final String READY = "ready";

    private final String tag;
    private final Map<Long, String> processes = new LinkedHashMap<>();
    private final Set<Path> folders = new LinkedHashSet<>();
    private final Set<Path> mounts = new LinkedHashSet<>();
    private final Set<String> made = new LinkedHashSet<>();

    private Reaper(String tag) { this.tag = tag; }

    public static void main(String[] args) throws IOException, InterruptedException {
        var reaper = new Reaper(args[0]);
        var done = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread("reaper-outlives-signals") {
            // Ctrl-C reaches the whole process group; the main thread goes on while a shutdown hook waits.
            @Override public void run() { Unchecked.await(done::await); }
        });
        System.out.println(READY);
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) reaper.take(line);
            reaper.reap();
        } finally {
            done.countDown();
        }
    }

    private void take(String line) {
        int space = line.indexOf(' ');
        String what = space < 0 ? line : line.substring(0, space);
        String value = line.substring(space + 1);
        switch (what) {
            case "process" -> processes.put(Long.valueOf(value.split(" ")[0]), value);
            case "folder" -> folders.add(Path.of(value));
            case "deleted" -> folders.remove(Path.of(value));
            case "mount" -> mounts.add(Path.of(value));
            case "unmounted" -> mounts.remove(Path.of(value));
            case "made" -> made.add(value);
            case "removed" -> made.remove(value);
            default -> { /* no such line is sent */ }
        }
    }

    /**
     * The first look also ends a worker that closed its lifeline and is slow to leave; the second catches what a dying
     * process spawned. Keys are cleared beside it: on a busy machine the Redis client alone takes a second to load.
     */
    private void reap() throws InterruptedException {
        List<ProcessHandle> alive = stillAlive();
        if (alive.isEmpty() && folders.isEmpty() && made.isEmpty()) return;
        end(alive);
        end(Leftovers.tagged(tag));
        Thread clearing = Thread.ofPlatform().start(() -> made.forEach(Reaper::remove));
        end(Leftovers.tagged(tag));
        for (Path mount : mounts) Leftovers.unmount(mount);
        deleteFolders();
        clearing.join();
        for (var late = Leftovers.tagged(tag); !late.isEmpty(); late = Leftovers.tagged(tag)) {
            end(late); // begun by a JVM that was just dying, on a busy machine
            deleteFolders();
        }
    }

    private List<ProcessHandle> stillAlive() {
        return processes.keySet().stream().flatMap(pid -> ProcessHandle.of(pid).stream())
            .filter(found -> Lifeline.identity(found).equals(processes.get(found.pid()))).toList();
    }

    private static void end(List<ProcessHandle> all) {
        for (ProcessHandle process : all) process.destroyForcibly();
    }

    private void deleteFolders() {
        for (Path folder : folders) Leftovers.deleteTree(folder);
    }

    /** @param typeAndWhat of {@link Lifeline#made} */
    private static void remove(String typeAndWhat) {
        int space = typeAndWhat.indexOf(' ');
        try {
            Class.forName(typeAndWhat.substring(0, space)).asSubclass(Removal.class).getConstructor().newInstance().remove(typeAndWhat.substring(space + 1));
        } catch (Exception e) {
            // That server is gone, and with it what was there.
        }
    }
}
