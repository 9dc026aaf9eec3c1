package crash.cause;

import com.google.common.io.Files;
import crash.record.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The code that has changed a file. Lost changes from one site have one cause, although their files have other names.
 * All calls of an interpreter have the same callers, so the file's extension counts, too.
 *
 * @param call the name of the system call
 */
public record CallSite(String call, List<String> callers, String extension) {
    public static CallSite of(String call, List<String> callers, String path) {
        return new CallSite(call, callers, Files.getFileExtension(FilePattern.of(path)));
    }

    /** The sites of the calls that explain a finding. Empty unless the callers of each were recorded. */
    public static Optional<List<CallSite>> allOf(CrashFinding<?> finding) {
        List<CallSite> sites = new ArrayList<>();
        for (Step step : finding.explanation().calls())
            if (step.event() instanceof Event.Call call) sites.add(of(call.name(), step.callers(), step.path()));
        return sites.isEmpty() || sites.stream().anyMatch(site -> site.callers.isEmpty())
                ? Optional.empty()
                : Optional.of(sites);
    }
}
