package systems;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import runner.SyntheticRepository;

/** A system is one folder, here tests/systems/pond: no other file names it, and everything finds it. */
class NewSystemTest {
    private SyntheticRepository repository;

    @BeforeEach
    void make() throws Exception {
        repository = new SyntheticRepository()
                .with("001_other", "", "c.check(\"it.holds\", 1, is(1));")
                .withFile("801_deep.java", """
                    //DESCRIPTION A pond is as deep as asked.
                    //MAIN Deep
                    //DEPS ../lib/Casebook.java
                    //SYSTEM pond
                    import static org.hamcrest.Matchers.*;
                    import kit.Case;
                    import systems.pond.ThisSystem.Depth;
                    class Deep {
                        static void main(String[] args) { Case.run(args, Deep::check); }
                        static void check(Case c) { c.check("depth.as-asked", c.options().own(Depth.class).metres + " in " + c.options().target(c.header()), is("7 in lake")); }
                    }
                    """);
    }

    @AfterEach
    void delete() {
        repository.close();
    }

    @Test
    void itsOptionsAndTargetsReachItsCasesAndNoOthers() throws Exception {
        var ended = repository.run("--depth", "7", "--target", "lake@2");
        assertThat(ended.output(), ended.exitCode(), is(0));
        assertThat(ended.verdicts().keySet(), contains("001_other", "801_deep"));
        assertThat(
                repository.run("801", "--depth", "8", "--target", "lake").output(),
                containsString("got      was \"8 in lake\""));
    }

    @Test
    void itIsListedAndExplained() throws Exception {
        assertThat(
                repository.run("list", "--system", "pond").output().lines().toList(),
                contains(startsWith("NO"), startsWith("801  deep")));
        assertThat(repository.run("explain", "801").output(), containsString("  system   pond\n"));
    }

    @Test
    void itsOptionsAreShownWhereTheyMatter() throws Exception {
        assertThat(
                repository.run("--help", "--system", "pond").output(),
                both(containsString("--depth")).and(not(containsString("--kafka-version"))));
        assertThat(
                repository.run("--help", "--system", "kafka").output(),
                both(containsString("--kafka-version")).and(not(containsString("--redis-url"))));
    }

    @Test
    void whatItDoesNotKnowIsRefused() throws Exception {
        for (var wrong : List.of(
                List.of("puddle", "no selected case tests it; there is pond: reference, lake"),
                List.of("reference@2", "no version of reference can be chosen"))) {
            var ended = repository.run("801", "--target", wrong.getFirst());
            assertThat(ended.output(), ended.exitCode(), is(2));
            assertThat(ended.output(), containsString(wrong.getLast()));
        }
        var ended = repository.run("801", "--binary", "/bin/true");
        assertThat(
                ended.output(),
                containsString(
                        "--binary /bin/true: pond cases do not accept a custom binary for the target reference"));
        assertThat(ended.exitCode(), is(2));
    }

    @Test
    void casesThatDoNotKnowTheTargetAreLeftOutAndCounted() throws Exception {
        repository.withFile(
                "102_log.java",
                "//DESCRIPTION A log.\n//MAIN C102\n//DEPS ../lib/Casebook.java\n//SYSTEM kafka\nclass C102 {}\n");
        var ended = repository.run("list", "--target", "lake", "102,801");
        assertThat(
                ended.output().lines().toList(),
                contains(
                        is("1 cases of other systems do not support the target lake and are left out."),
                        startsWith("NO"),
                        startsWith("801")));
    }
}
