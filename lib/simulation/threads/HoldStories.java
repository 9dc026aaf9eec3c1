package simulation.threads;

import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;
import probe.CodeSites;
import probe.CodeSites.Site;
import probe.NativeStacks;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;

/** Finds the source line of each hold of a run, and those that other threads reach meanwhile. */
public final class HoldStories {
    private static final int MAX_HOLDS = 8;
    private static final int MAX_SITES = 40;
    private static final int SHOWN_LINES = 3;

    private final List<Story> stories = new ArrayList<>();
    private Optional<Position> lastTrap = Optional.empty();

    private record Position(Site site, CodeSites.Loaded code) {
        boolean sharesFunctionWith(Position other) {
            return site.function().equals(other.site.function());
        }

        String line() {
            return code.source().apply(site).map(it -> new File(it).getName()).orElse(site.function());
        }
    }

    /** A hold at a system call has no position, and perhaps a caller. */
    private record Story(Holds.Hold hold, Optional<Position> position, List<String> callers, List<Position> others) {}

    public HoldStories(Kernel kernel, SiteTraps traps) {
        traps.reportTo((thread, site, code) -> reached(thread, new Position(site, code)));
        kernel.get(Holds.class).onBegin((thread, hold) -> {
            if (stories.size() == MAX_HOLDS) return;
            Optional<Position> position = lastTrap.filter(
                    it -> it.site.place().equals(hold.preemption().place()));
            stories.add(new Story(hold, position, new NativeStacks().callers(thread.tracee(), 1), new ArrayList<>()));
            traps.observeAllSites();
        });
    }

    private void reached(SimThread thread, Position position) {
        lastTrap = Optional.of(position);
        for (Story story : stories)
            if (!story.hold.isOver() && story.hold.preemption().thread() != thread.tid()) story.others.add(position);
    }

    /** A line for each of the first holds. The run's sandbox must still be open. */
    public List<String> lines() {
        return stories.stream().map(HoldStories::describe).toList();
    }

    private static String describe(Story story) {
        Preemption hold = story.hold.preemption();
        String place = story.position
                .map(Position::line)
                .orElse(hold.place()
                        + story.callers.stream().map(" in "::concat).collect(Collectors.joining()));
        String file = StringUtils.substringBefore(place, ":") + ":";
        // the same function, and else the same file, most likely has the other side of the race
        List<Position> inFunction = story.others.stream()
                .filter(other ->
                        story.position.filter(other::sharesFunctionWith).isPresent())
                .toList();
        List<String> others = (inFunction.isEmpty() ? story.others : inFunction)
                .stream()
                        .limit(MAX_SITES)
                        .map(Position::line)
                        .distinct()
                        .sorted(Comparator.comparing(line -> !line.startsWith(file)))
                        .toList();
        return String.format(
                        Locale.ROOT,
                        "thread %d (%s) was held at %s for %.2f ms",
                        hold.thread(),
                        hold.threadName(),
                        place,
                        hold.nanos() / 1e6)
                + (others.isEmpty() ? "" : " while another thread ran ")
                + others.stream().limit(SHOWN_LINES).collect(Collectors.joining(", "))
                + (others.size() > SHOWN_LINES ? " and more" : "");
    }
}
