package simulation.threads;

import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;
import probe.NativeStacks;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;

/** Finds the source line of each hold of a run, and those that other threads reach meanwhile. */
public final class HoldStories {
    private static final int MAX_HOLDS = 8;
    private static final int MAX_SITES = 40;
    private static final int SHOWN_LINES = 3;

    private final List<Story> stories = new ArrayList<>();
    /** After its hold, a thread may still have to wait for its turn. */
    private final List<Story> waiting = new ArrayList<>();

    private Optional<Position> lastTrap = Optional.empty();

    /** Two positions with the same subject, a field or else a function, are likely the two sides of a race. */
    private record Position(String place, String subject, Supplier<String> source) {
        boolean sharesSubjectWith(Position other) {
            return subject.equals(other.subject);
        }

        String line() {
            return new File(source.get()).getName();
        }
    }

    /** A hold at a system call has no position, and perhaps a caller. */
    private record Story(Holds.Hold hold, Optional<Position> position, List<String> callers, List<Position> others) {}

    public HoldStories(Kernel kernel, SiteTraps traps) {
        traps.reportTo((_, site, code) -> reached(new Position(
                site.place(), site.function(), () -> code.sourceOf(site).orElse(site.function()))));
        JvmTraps jvms = kernel.get(JvmTraps.class);
        jvms.reportTo(site -> reached(new Position(site.place(), site.subject(), site::line)));
        kernel.get(Holds.class).onBegin((thread, hold) -> {
            if (stories.size() == MAX_HOLDS) return;
            Optional<Position> position =
                    lastTrap.filter(it -> it.place.equals(hold.preemption().place()));
            stories.add(new Story(hold, position, new NativeStacks().callers(thread.tracee(), 1), new ArrayList<>()));
            waiting.add(stories.getLast());
            traps.observeAllSites();
            jvms.observeAllSites();
        });
        kernel.onSwitch(new SwitchListener() {
            @Override
            public void resuming(SimThread thread) {
                waiting.removeIf(story -> story.hold.preemption().thread() == thread.tid());
            }
        });
    }

    private void reached(Position position) {
        lastTrap = Optional.of(position);
        waiting.forEach(story -> story.others.add(position));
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
        // the same subject, and else the same file, most likely has the other side of the race
        List<Position> ofSubject = story.others.stream()
                .filter(other -> story.position.filter(other::sharesSubjectWith).isPresent())
                .toList();
        List<String> others = (ofSubject.isEmpty() ? story.others : ofSubject)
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
