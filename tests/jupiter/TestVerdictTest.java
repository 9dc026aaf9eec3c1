package jupiter;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.sameInstance;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import kit.Result;
import kit.Verdict;
import kit.text.Secrets;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TestVerdictTest {
    private static final String SECRET = "in-a-chain-of-causes";

    private static Throwable reported(Verdict verdict, Throwable cause) {
        Result result = Result.broken("trial", "A trial.", "none", verdict, "it broke");
        return assertThrows(Throwable.class, () -> TestVerdict.report(result, "again", Path.of("run"), cause));
    }

    @ParameterizedTest
    @EnumSource(names = {"FAIL", "ERROR"})
    void causesAreMaskedAndKeepTheirStacks(Verdict verdict) {
        Secrets.keep(SECRET);
        var inner = new IOException("login " + SECRET);
        var outer = new IllegalStateException("no connection", inner);
        outer.addSuppressed(new IOException("logout " + SECRET));
        inner.initCause(outer);
        Throwable thrown = reported(verdict, outer);
        String printed = ExceptionUtils.getStackTrace(thrown);
        assertThat(printed, not(containsString(SECRET)));
        assertThat(printed, containsString("java.io.IOException: login ***"));
        assertThat(printed, containsString("java.io.IOException: logout ***"));
        assertThat(thrown.getCause().getStackTrace(), is(outer.getStackTrace()));
    }

    @Test
    void aCauseWithoutSecretsIsPassedOn() {
        var cause = new IOException("harmless");
        assertThat(reported(Verdict.FAIL, cause).getCause(), is(sameInstance(cause)));
    }
}
