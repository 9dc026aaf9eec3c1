package history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the clients of one cluster sent, from any thread, and what its readers saw meanwhile. */
public final class Appends {
    private final List<Append> appends = new ArrayList<>();
    private final List<Sight> sights = new ArrayList<>();

    /** What one reader saw of a partition at one moment: the end of the log as it was told, and the records it got then. */
    public record Sight(String reader, String partition, long end, List<Entry> entries) {}

    public synchronized Append add(Append append) {
        appends.add(append);
        return append;
    }

    public synchronized void saw(Sight sight) { sights.add(sight); }

    /** Keeps only the last sight of each partition. A whole read that was checked stands for all before it. */
    public synchronized void keepLastSights() {
        Map<String, Sight> last = new TreeMap<>();
        sights.forEach(sight -> last.put(sight.partition(), sight));
        sights.clear();
        sights.addAll(last.values());
    }

    public synchronized int count() { return appends.size(); }

    public synchronized List<Append> all() { return List.copyOf(appends); }

    public synchronized List<Sight> sights() { return List.copyOf(sights); }
}
