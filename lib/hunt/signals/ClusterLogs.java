package hunt.signals;

import com.google.common.collect.EvictingQueue;
import deploy.Deployment;
import hunt.finding.StoryEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.TextFile;
import kit.simulated.LogTimes;
import kit.simulated.Simulator;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/**
 * Follows the logs of a cluster. Servers write times in any form or none, so a line gets the time at which it was read.
 * The simulator knows when it was written, and needs no polls.
 */
public final class ClusterLogs implements AutoCloseable {
    private static final int POLL_MS = 25;
    private static final int TEMPLATE_WORDS = 10;
    private static final int MAX_LINE_CHARS = 400;
    private static final int MAX_LINES = 20_000;
    private static final int MAX_LINES_PER_POLL = Simulator.isInside() ? MAX_LINES : 500;

    private final Deployment deployment;
    private final NewLines newLines = new NewLines();
    private final Queue<StoryEvent> latest = EvictingQueue.create(MAX_LINES);
    private final Map<String, StoryEvent> firstByTemplate = new LinkedHashMap<>();
    private final Map<String, String> untaken = new HashMap<>();
    private final Set<Integer> printingKey = new HashSet<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("logs").factory());

    public ClusterLogs(Deployment deployment) {
        this.deployment = deployment;
        poll();
        if (Simulator.isInside()) return;
        var _ = timer.scheduleWithFixedDelay(this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    private synchronized void poll() {
        deployment.ids().stream()
                .flatMap(node -> newEvents(node).stream())
                .sorted(Comparator.comparingLong(StoryEvent::atMs))
                .forEach(this::add);
    }

    private List<StoryEvent> newEvents(int node) {
        Path log = deployment.node(node).process().log();
        NavigableMap<Long, Long> times = Simulator.isInside() ? LogTimes.take(log) : new TreeMap<>();
        times.putIfAbsent(0L, System.currentTimeMillis());
        List<StoryEvent> events = new ArrayList<>();
        // a flood keeps its beginning and its end
        Queue<StoryEvent> last = EvictingQueue.create(MAX_LINES_PER_POLL / 2);
        var dropped = new AtomicInteger();
        newLines.forEach(log, (line, offset) -> {
            if (isPrivateKey(node, line) || line.isBlank()) return;
            var event = StoryEvent.at(times.floorEntry(offset).getValue(), List.of(node), StoryEvent.Kind.LOG, line);
            if (last.size() == MAX_LINES_PER_POLL / 2) dropped.incrementAndGet();
            (events.size() < MAX_LINES_PER_POLL / 2 ? events : last).add(event);
        });
        if (dropped.get() > 0)
            events.add(leftOut(dropped.get(), events.getLast().atMs()));
        events.addAll(last);
        events.replaceAll(it -> StoryEvent.at(it.atMs(), it.nodes(), it.kind(), cut(it.text())));
        return events;
    }

    /** A note in place of so many lines, which belongs to no node. */
    public static StoryEvent leftOut(int count, long atMs) {
        String text = "(" + count + " log lines are left out here; the files in nodes/ have them)";
        return StoryEvent.at(atMs, List.of(), StoryEvent.Kind.LOG, text);
    }

    private boolean isPrivateKey(int node, String line) {
        if (line.contains("PRIVATE KEY-----")) printingKey.add(node);
        return line.contains("-----END ") ? printingKey.remove(node) : printingKey.contains(node);
    }

    /** A line is masked before it is cut, since half a secret would not be recognised later. */
    private static String cut(String line) {
        return StringUtils.abbreviate(Secrets.mask(TextFile.plain(line)), MAX_LINE_CHARS);
    }

    private void add(StoryEvent event) {
        String line = event.text();
        latest.add(event);
        if (event.nodes().isEmpty()) return;
        String template = template(line);
        if (firstByTemplate.size() < MAX_LINES) firstByTemplate.putIfAbsent(template, event);
        if (untaken.size() < MAX_LINES) untaken.putIfAbsent(template, line);
    }

    /** The first words that have no digit. */
    public static String template(String line) {
        return Stream.of(StringUtils.split(line, " \t\",={}[]()"))
                .filter(word -> word.length() > 1 && !StringUtils.containsAny(word, "0123456789"))
                .limit(TEMPLATE_WORDS)
                .collect(Collectors.joining(" "));
    }

    /** One line for each template since the last call. */
    public synchronized Map<String, String> takeTemplates() {
        poll();
        Map<String, String> taken = Map.copyOf(untaken);
        untaken.clear();
        return taken;
    }

    /** The first line of each template, in the order of time. */
    public synchronized Map<String, StoryEvent> firstLines() {
        poll();
        return new LinkedHashMap<>(firstByTemplate);
    }

    public synchronized List<StoryEvent> latest() {
        poll();
        return List.copyOf(latest);
    }

    @Override
    public void close() {
        timer.close();
        if (Simulator.isInside())
            deployment.nodes().forEach(node -> LogTimes.forget(node.process().log()));
    }
}
