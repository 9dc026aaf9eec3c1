package hunt.states;

import crash.search.Recipe;
import hunt.finding.SavedState;
import hunt.lifecycle.Attempts;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import kit.Skipped;
import kit.UsageError;

/** Replays the scripts of {@link StateScript}. */
record StateReplays(Case c, StateTargets targets) {
    /** Records the script afresh for each attempt. */
    void repeat(Script script, Attempts attempts) {
        if (StateScript.opensSavedState(script)) openSaved(script);
        else if (attempts.kept.isPresent()) recordForCorpus(script, attempts);
        else record(script, attempts);
    }

    private void record(Script script, Attempts attempts) {
        Recipe recipe = StateScript.recipe(script);
        List<String> faults = new ArrayList<>(StateScript.faults(script));
        faults.add(Repertoire.STANDARD); // a diagnosis also tries the other crashes
        Duration shrinkTime = c.options().log().shrinkTime().orElse(Duration.ZERO);
        targets.record(script.settings(), faults, search -> {
            while (attempts.begin()) search.step(attempts.title(), () -> search.replay(recipe, attempts));
            search.shrink(shrinkTime, shrinkTime);
        });
    }

    private void recordForCorpus(Script script, Attempts attempts) {
        Recipe recipe = StateScript.recipe(script);
        targets.record(script.settings(), c.options().hunt().faults(), search -> {
            for (Recipe.Stage stage : recipe.stages())
                if (!search.target.kinds(stage.plan()).contains(stage.kind()))
                    throw new Skipped("this hunt has no " + stage.kind().fault());
            while (attempts.begin()) search.replay(recipe, attempts);
            search.shrink(Duration.ZERO, Duration.ZERO);
        });
    }

    /** Opens a copy of the state beside the file of {@code --schedule}. That needs no tracing. */
    private void openSaved(Script script) {
        Path schedule = c.options()
                .log()
                .schedule()
                .orElseThrow(() -> new UsageError("a saved state is opened by the schedule in its folder"));
        var state = new SavedState(schedule.toAbsolutePath().getParent());
        c.step(
                "open the saved state",
                () -> targets.use(script.settings(), List.of(), search -> {
                    if (!targets.findings.checkSaved(state, search.target).isEmpty())
                        c.announce("a fix may prevent this state without repairing it: the finding's case tests that");
                }));
    }
}
