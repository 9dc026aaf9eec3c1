package systems.declared;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static systems.declared.SystemFolder.assertVerdict;
import static systems.declared.SystemFolder.store;

import java.io.IOException;
import java.nio.file.Path;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Antithesis test commands. */
@Tag("long")
class TemplateTest {
    private final SystemFolder user;

    TemplateTest(@TempDir Path folder) {
        user = new SystemFolder(folder);
    }

    private static final String SYSTEM = store("none") + "template: ./main\nenv: {ADDRESS: '{a}'}\n";
    private static final String STEPS = "wait 700; pause 1; wait 100; recover; wait 300";

    private static String assertion(String type, String message) {
        return """
            echo '{"antithesis_assert": {"display_type": "%s", "message": "%s", "hit": true, "must_hit": true, \
            "condition": false}}' >>"$ANTITHESIS_SDK_LOCAL_OUTPUT"\
            """.formatted(type, message);
    }

    @Test
    void commandsKeepTheRulesOfTheirPrefixes() throws IOException {
        user.script("main/first_one", "test -n \"$ADDRESS\" && mkdir \"$TMPDIR/first\"");
        user.script("main/first_other", "mkdir \"$TMPDIR/first\"");
        user.script("main/helper_fails", "exit 1");
        user.script("main/parallel_driver_a", "mkdir \"$TMPDIR/first/$$\" && sleep 0.05 && rmdir \"$TMPDIR/first/$$\"");
        user.script("main/serial_driver_b", "sleep 0.03; test -z \"$(ls \"$TMPDIR/first\")\"");
        user.script("main/anytime_c", assertion("Sometimes", "a write fails"));
        user.script("main/finally_d", "test -z \"$(ls \"$TMPDIR/first\")\"");
        assertVerdict(user.replay(SYSTEM, STEPS), Verdict.PASS);
        assertThat(user.summary(), containsString("finally_d"));
        assertThat(user.summary(), stringContainsInOrder("never reached", "a write fails"));
    }

    @Test
    void aSingletonRunsOnceAndFinallyWaitsForIt() throws IOException {
        user.script("main/singleton_driver_a", "sleep 2; mkdir \"$TMPDIR/done\"");
        user.script("main/finally_b", "test -d \"$TMPDIR/done\" && " + assertion("Always", "all is kept"));
        Result result = user.replay(SYSTEM, STEPS);
        assertVerdict(result, Verdict.FAIL, "server.assertions-hold", "finally_b failed Always 'all is kept'");
        assertThat(result.reason(), not(containsString("commands.succeed")));
    }

    @Test
    void faultsComeWhileASingletonRunsAndNotAfterIt() throws IOException {
        user.script("main/singleton_driver_a", "sleep 2");
        Result result = user.replay(SYSTEM, "await write; pause 1; wait 100; recover; wait 9000; kill 1");
        assertThat(
                result.faults().stream()
                        .map(Result.FaultResult::name)
                        .distinct()
                        .toList(),
                contains("pause"));
    }

    @Test
    void eventuallyKillsTheOthersAndFailsByItsExitCode() throws IOException {
        user.script("main/singleton_driver_a", "sleep 900");
        user.script("main/eventually_b", "echo no leader >&2; exit 7");
        Result result = user.replay(SYSTEM, STEPS);
        assertVerdict(result, Verdict.FAIL, "eventually_b ended with exit code 7, no leader");
        assertThat(result.toString(), not(containsString("singleton_driver_a ended")));
    }

    @Test
    void aQuietPeriodEndsTheFaults() throws IOException {
        user.script("main/singleton_driver_a", "sleep 1; \"$ANTITHESIS_STOP_FAULTS\" 5");
        String fragile = SYSTEM.replace("none", "exits");
        assertThat(user.replay(fragile, "wait 20000; kill 1").verdict(), is(not(Verdict.FAIL)));
        user.script("main/singleton_driver_a", "sleep 5");
        assertVerdict(user.replay(fragile, "wait 100; kill 1"), Verdict.FAIL, "code 3");
    }

    @Test
    void commandsWaitForSetupComplete() throws IOException {
        user.script("main/parallel_driver_a", "test -s \"$MARK\"");
        user.script(
                "starter",
                "sleep 1; echo 1 >\"$1\"\n"
                        + "echo '{\"antithesis_setup\": {}}' >\"$ANTITHESIS_OUTPUT_DIR/sdk.jsonl\"\n"
                        + "exec sleep 900");
        String rest = "  b: {command: './starter {data}/mark', ports: [], ready: setup_complete}\n"
                + "template: main\n"
                + "env: {MARK: '{b.data}/mark'}\n";
        assertVerdict(user.replay(store("none") + rest, STEPS), Verdict.PASS);
        assertVerdict(
                user.replay(store("none") + rest.replace(", ready: setup_complete", ""), STEPS),
                Verdict.ERROR,
                "without any fault");
    }
}
