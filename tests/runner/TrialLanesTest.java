package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.util.ArrayList;
import java.util.List;
import kit.Repository;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A trial notices a defect only where a user's run of the case would report it. */
@Tag("long")
class TrialLanesTest {
    private static Trial.Outcome trialOf(String body) throws Exception {
        try (var checkout = new SyntheticRepository().with("001_tried", "", body)) {
            var repository = new Repository(checkout.root);
            List<Trial.Outcome> outcomes = new ArrayList<>();
            TrialLanes.Work work = lane ->
                    outcomes.add(lane.judge(Trial.plain(CaseFile.all(repository).getFirst())));
            new TrialLanes(repository, repository.runs(), 1).run(List.of(work));
            return outcomes.getFirst();
        }
    }

    @Test
    void aLostWorkerNoticesNothing() throws Exception {
        Trial.Outcome lost = trialOf("Runtime.getRuntime().halt(9);");
        assertThat(lost.reason(), containsString("exit code 9"));
        assertThat(lost.noticed(), is(false));
    }

    @Test
    void aWorkerIsGivenTheTimeThatItsCaseAsksFor() throws Exception {
        try (var checkout = new SyntheticRepository().with("001_long", "//TIMEOUT 420", "")) {
            CaseFile file = CaseFile.all(new Repository(checkout.root)).getFirst();
            assertThat(Trial.plain(file).limit().toSeconds(), is(420L));
        }
    }

    @Test
    void aCaseHasItsUsualDeadline() throws Exception {
        String body = "c.check(\"deadline.usual\", c.options().limit(c.header()).toSeconds(), is(120L));";
        assertThat(trialOf(body).verdict(), is(Verdict.PASS));
    }
}
