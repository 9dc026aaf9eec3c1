package runner.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.emptyString;
import static org.hamcrest.Matchers.is;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.apache.commons.lang3.StringUtils;

/** The outcome of a command line that ran in this JVM. */
record Invocation(int exitCode, String out, String err) {
    static Invocation of(String line) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int exitCode = CasebookCommand.execute(
                StringUtils.split(line), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Invocation(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** The output of a command that must succeed without a warning. */
    static String output(String line) {
        Invocation invocation = of(line);
        assertThat(line, invocation.err(), is(emptyString()));
        assertThat(line, invocation.exitCode(), is(0));
        return invocation.out();
    }
}
