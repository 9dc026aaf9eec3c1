package hunt.simulated.command;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestOutputTest {
    /** A tilde stands for a line break, and a caret for a tab. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        --- FAIL: TestA (0.00s)~    --- FAIL: TestA/b (0.00s)~--- PASS: TestC (0.00s)     | TestA/b
        panic: test timed out after 10m0s~^running tests:~^^TestHangs (10m0s)             | TestHangs
        test a::b ... FAILED~test a::c ... ok~---- a::b stdout ----                       | a::b
        FAILED t/test_a.py::test_b[x - y] - assert []~PASSED t/test_a.py::test_c          | t/test_a.py::test_b[x - y]
        FAIL: test_b (test_a.Suite.test_b)                                                | test_a.Suite.test_b
        test at a.test.js:2:1~✖ comes in order (1.5ms)                                    | comes in order
        There was 1 failure:~1) isFair(org.pool.PoolTest)                                 | org.pool.PoolTest.isFair
        [ERROR] org.pool.PoolTest.isFair -- Time elapsed: 0.1 s <<< FAILURE!              | org.pool.PoolTest.isFair
        [  FAILED  ] Pool.IsFair (0 ms)~[  FAILED  ] 1 test, listed below:                | Pool.IsFair
        """)
    void namesTheFailedTest(String text, String test) {
        assertThat(new TestOutput(text.replace('~', '\n').replace('^', '\t')).failedTests(), contains(test));
    }

    @Test
    void anEmptyPartOfALargerSuiteIsNotAnEmptySuite() {
        String empty = "testing: warning: no tests to run\nPASS\n";
        assertThat(new TestOutput(empty).saysNoTestRan(), is(true));
        assertThat(new TestOutput(empty + "--- PASS: TestA (0.00s)\nPASS\n").saysNoTestRan(), is(false));
    }
}
