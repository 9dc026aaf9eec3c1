package systems.declared;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static systems.declared.SystemFolder.KILL;
import static systems.declared.SystemFolder.PYTHON;
import static systems.declared.SystemFolder.READ;
import static systems.declared.SystemFolder.WRITE;
import static systems.declared.SystemFolder.assertVerdict;
import static systems.declared.SystemFolder.store;

import java.io.IOException;
import java.nio.file.Path;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transports of requests, and the errors of the run without faults. */
@Tag("long")
class RequestsTest {
    private final SystemFolder user;

    RequestsTest(@TempDir Path folder) {
        user = new SystemFolder(folder);
    }

    private static final String LOGIN = "set-up:\n  - {http: 'POST http://{a}/login', save: {user: /user/id}}\n";

    @Test
    void aSavedValueStaysTextInAUrlInJsonAndInAShell() throws IOException {
        user.script("same", "test $# = 4 && test \"$1\" = \"$2\" -a \"$1\" = \"$3\" -a \"$1\" = \"$4\" && echo \"$1\"");
        String uses = """
              - {http: 'POST http://{a}/odd?id={user}', body: {id: '{user}'}}
              - run: ./same {user} "{user}" '{user}' "$(printf %s {user})"
                expect: ^a b'c"d\\$\\(exit 1\\)&e=/;--$
            """;
        assertVerdict(user.replay(store("none") + LOGIN + uses + WRITE + READ, KILL), Verdict.PASS);
    }

    @Test
    void sqlRunsOnTheBundledPostgresWithBoundValues() throws IOException {
        String rest = "  db: {bundled: postgres}\n" + LOGIN + """
              - sql: create table t (owner text, note text)
            write: {sql: "insert into t values ('it''s {user}', {value})"}
            read: {sql: "select note from t where owner = 'it''s ' || {user}"}
            """;
        assertVerdict(user.replay(store("none") + rest, "await 5 writes; kill 2; recover; await write"), Verdict.PASS);
    }

    @Test
    void theBundledPostgresSyncsItsCommitsWhateverAHuntDraws() throws IOException {
        String rest = "  db: {bundled: postgres}\ncheck: {sql: show synchronous_commit, expect: '^on$'}\n";
        assertVerdict(
                user.replay(store("none") + rest + WRITE + READ, "pause 1", "--choose=synchronous_commit=off"),
                Verdict.PASS);
    }

    @Test
    void tcpReachesTheBundledRedis() throws IOException {
        String rest = """
              cache: {bundled: redis}
            write: {tcp: '{cache}', send: "SADD s {value}\\r\\n", expect: '^:1'}
            read: {tcp: '{cache}', send: "SMEMBERS s\\r\\n"}
            """;
        assertVerdict(user.replay(store("none") + rest, "await 5 writes; kill 2; recover; await write"), Verdict.PASS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rejects     | {http: 'http://{a}/'}                   | line 5: write fails without any fault
        fails-reads | {http: 'http://{a}/'}                   | line 6: read fails without any fault
        echoes      | {http: 'http://{a}/', within-seconds: 1} | read does not return the written value
        none        | {run: 'no-such-client {a}'}             | install the program
        none        | {run: 'head -c 300000000 /dev/zero'}    | more than 256 MiB
        """)
    void aRequestThatCannotWorkIsAnError(String defect, String read, String text) throws IOException {
        assertVerdict(user.replay(store(defect) + WRITE + "read: " + read, KILL), Verdict.ERROR, text);
    }

    @Test
    void aServiceThatCannotStartIsAnError() throws IOException {
        String exits = "  b: {command: \"sh -c 'echo no config; exit 4'\"}\n";
        assertVerdict(user.replay(store("none") + exits + WRITE + READ, KILL), Verdict.ERROR, "line 5", "no config");
        String absent = "  b: {command: no-such-server}\n";
        assertVerdict(user.replay(store("none") + absent + WRITE + READ, KILL), Verdict.ERROR, "there is no program");
    }

    @Test
    void aServiceMayExitOnlyUnderItsRestartPolicy() throws IOException {
        String system = store("none") + "  b:\n    command: sleep 1.5\n    ports: []\n%s" + WRITE + READ;
        String steps = "wait 2000; stop 2; recover; await write";
        assertVerdict(user.replay(system.formatted("    restart: always\n"), steps), Verdict.PASS);
        assertThat(user.replay(system.formatted(""), steps).verdict(), is(not(Verdict.PASS)));
    }

    @Test
    void aServiceIsSparedTheFaultsThatItExcludes() throws IOException {
        String spared = "    faults: {without: [kill]}\n  b: {command: sleep 900, ports: []}\n";
        assertVerdict(user.replay(store("loses-first") + spared + WRITE + READ, "await write; kill all"), Verdict.PASS);
    }

    @Test
    void clockStepsAddUpAndOutlastRestartsAndRounds() throws IOException {
        String clock = """
              b:
                command: [%s, -c, "import time\\nwhile True:\\n open('{data}/time', 'a').write('%%d\\\\n' %% time.time()); time.sleep(0.05)"]
                ports: []
            check: {run: 'test $(($(tail -n 1 {b.data}/time) - $(date +%%s))) -lt 6000'}
            """.formatted(PYTHON.replace(" ", ", "));
        String system = store("none") + clock + WRITE + READ;
        assertVerdict(user.replay(system, "clock-step 2 4000; wait 300"), Verdict.PASS);
        String steps = "clock-step 2 4000; await write; round; kill 2; clock-step 2 4000; recover; wait 1000";
        assertVerdict(user.replay(system, steps), Verdict.FAIL, "checks.succeed");
    }
}
