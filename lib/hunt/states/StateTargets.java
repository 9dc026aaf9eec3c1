package hunt.states;

import crash.record.Recorder;
import crash.record.RecordingFailure;
import deploy.AssertionFiles;
import hunt.Target;
import hunt.clusters.ClusterFiles;
import hunt.coverage.Coverage;
import hunt.steps.DiskSetting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import kit.Case;
import kit.Skipped;
import kit.UsageError;
import kit.verdict.KitFailure;
import org.apache.commons.lang3.exception.ExceptionUtils;
import search.Choices;

/** Starts and ends the target of crash states, as {@link hunt.clusters.Clusters} does for live rounds. */
final class StateTargets {
    final StateFindings findings;

    private final Case c;
    private final Target.Factory factory;

    StateTargets(Case c, Target.Factory factory, StateFindings findings) {
        this.c = c;
        this.factory = factory;
        this.findings = findings;
    }

    boolean exist() {
        return factory instanceof StateTarget.Factory;
    }

    /** As {@link #use}. Throws {@link Skipped} if the machine or the library allows no recording. */
    void record(Map<String, String> pinned, List<String> faults, Consumer<StateSearch<?>> work) {
        Recorder.unavailable().ifPresent(reason -> {
            throw new Skipped(reason);
        });
        use(pinned, faults, search -> {
            try {
                work.accept(search);
            } catch (RecordingFailure e) {
                throw switch (e.reason()) {
                    case UNAVAILABLE, UNSUPPORTED, LIMIT -> new Skipped(e.getMessage());
                    default -> new KitFailure("file recorder", e);
                };
            }
        });
    }

    /** Runs the work on a new target. Its logs stay only after an error, since a live cluster has the same names. */
    void use(Map<String, String> pinned, List<String> faults, Consumer<StateSearch<?>> work) {
        if (!(factory instanceof StateTarget.Factory recorded))
            throw new UsageError("only the hunt of a storage library has crash states");
        var files = new ClusterFiles(c, "states");
        try {
            c.scoped(() -> {
                try (var search = start(recorded, new StateTarget.Setup(pinned, faults, new StateCoverage()))) {
                    work.accept(search);
                }
            });
        } catch (Exception e) {
            if (e instanceof Skipped) files.deleteOwn();
            throw ExceptionUtils.asRuntimeException(e);
        }
        files.deleteOwn();
    }

    private StateSearch<?> start(StateTarget.Factory recorded, StateTarget.Setup setup) {
        Choices first = Choices.drawn(setup.pinned(), c.seed(), 0);
        c.context().bind(Choices.class, first);
        c.context().bind(AssertionFiles.class, new AssertionFiles(c));
        StateTarget<?> target = recorded.startRecording(setup);
        Set<String> known = new TreeSet<>(first.offered().keySet());
        known.addAll(List.of(DiskSetting.NAME, DiskSetting.FSYNC_MS));
        Coverage.requireKnownChoices(setup.pinned().keySet(), known);
        return new StateSearch<>(c, target, setup.coverage(), findings);
    }
}
