package kit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import kit.verdict.KitComponent;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** What a case opened and has not closed, the last one first. */
final class Resources {
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    /** Taken from {@link #open}, and waiting for newer resources to close. */
    private final List<AutoCloseable> closing = new CopyOnWriteArrayList<>();
    /** Also those that are closed. */
    private final List<Running> servers = new CopyOnWriteArrayList<>();
    private final List<KitComponent> components = new CopyOnWriteArrayList<>();
    private final Set<String> told = ConcurrentHashMap.newKeySet();
    private volatile Thread refused;
    final CaseContext context = new CaseContext(this);

    /** For a body that outlives its case: nobody would close what it opens from now on. */
    void refuse(Thread body) { refused = body; }

    synchronized <C extends AutoCloseable> C add(C resource) {
        if (Thread.currentThread().equals(refused)) {
            close(List.of(resource), (_, _) -> {});
            throw new SetupError("the case has ended");
        }
        open.addFirst(resource);
        if (resource instanceof Running r) servers.add(r);
        if (resource instanceof KitComponent component) components.add(component);
        return resource;
    }

    /** Also while the resources above them are being closed, since a cluster makes its last checks then. */
    List<KitComponent> components() { return components; }

    /** How servers ended by themselves since the last call, with what they logged last. */
    List<String> newDeaths() { return lastWords(false).stream().filter(told::add).toList(); }

    /** What servers logged last: those that ended by themselves, or all. */
    List<String> lastWords(boolean all) {
        return servers.stream().flatMap(r -> r.lastWords(all).stream()).toList();
    }

    /** Where the servers are that some of them run. */
    synchronized List<String> whereabouts() { return open.stream().filter(r -> r instanceof Running).flatMap(r -> ((Running) r).whereabouts().stream()).toList(); }

    /** Those that have not ended, in the order of their starts; also one that is making its last checks. */
    List<Running> liveServers() { return servers.stream().distinct().filter(server -> !server.hasEnded()).toList(); }

    /** Includes those that wait to be closed, since a cluster makes its last checks before its disks close. */
    synchronized <C> List<C> ofType(Class<C> type) {
        return Stream.concat(closing.stream(), open.stream()).filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns what closes all that is added from now on. The first failure is thrown, once all are closed. */
synchronized AutoCloseable scope() {
// a search opens many scopes, and must not keep the servers of all in memory
        servers.removeIf(server -> open.stream().noneMatch(server::equals));
        int before = open.size();
return () -> {
List<Throwable> failures = new ArrayList<>();
close(takeAllBut(before), (_, e) -> failures.add(e));
if (!failures.isEmpty()) ExceptionUtils.rethrow(failures.getFirst());
};
}

private synchronized List<AutoCloseable> takeAllBut(int oldest) {
        List<AutoCloseable> taken = new ArrayList<>();
while (open.size() > oldest) taken.add(open.pop());
        closing.addAll(taken);
return taken;
    }

    /** Closes each, whatever becomes of the others. @param failed told of those that cannot be closed */
    void close(BiConsumer<AutoCloseable, Throwable> failed) { close(takeAllBut(0), failed); }

private void close(List<AutoCloseable> all, BiConsumer<AutoCloseable, Throwable> failed) {
for (AutoCloseable r : all) {
            closing.removeIf(r::equals);
            components.removeIf(r::equals);
            try {
                r.close();
            } catch (Throwable e) {
                failed.accept(r, e);
            }
        }
    }
}
