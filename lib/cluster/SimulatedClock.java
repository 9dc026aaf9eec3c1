package cluster;

import java.time.Duration;
import java.util.Optional;
import kit.Patience;
import kit.simulated.Simulator;
import org.apache.commons.lang3.StringUtils;
import trace.clock.ClockSetting;

/** The clock that the simulator keeps for the node of this name. */
record SimulatedClock(String node) implements ClockControl {
    private static final String NO_READING = "none";
    private static final Duration SAMPLE_LIMIT = Duration.ofSeconds(1);

    @Override
    public void set(ClockSetting setting) {
        Simulator.ask("clock set " + node + " " + setting.since() + " " + setting.ahead() + " " + setting.gain());
    }

    @Override
    public Optional<Sample> sample(Runnable request) {
        Simulator.ask("clock ask " + node);
        Thread.startVirtualThread(request);
        return Patience.lastWhile(Optional::isEmpty, SAMPLE_LIMIT, this::lastReading);
    }

    private Optional<Sample> lastReading() {
        String reply = Simulator.ask("clock reading " + node);
        if (reply.equals(NO_READING)) return Optional.empty();
        String[] words = StringUtils.split(reply);
        return Optional.of(new Sample(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2])));
    }

    @Override
    public boolean coversNewPrograms() {
        return true;
    }
}
