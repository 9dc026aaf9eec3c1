package kit.text;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.startsWith;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExcerptTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "qz\\\"é<'x",
                "qz\\\"\\u00e9<'x",
                "qz\\\"é\\u003c'x",
                "qz\\\\\\\"é<'x",
                "qz\"é<\\'x",
                "qz&quot;é&lt;&#39;x",
                "qz%22%C3%A9%3C%27x",
                "qz-second-line"
            })
    void aSecretIsMaskedInEachForm(String form) {
        Secrets.keepVariables(Map.of("A_SECRET", "qz\"é<'x\r\nqz-second-line"));
        assertThat(Secrets.mask("[" + form + "]"), is("[***]"));
    }

    @Test
    void aHugeTextKeepsItsEnds() {
        String cut = Excerpt.of("a" + "😀".repeat(1_000_000) + "z");
        assertThat(cut.length(), lessThan(17_000));
        assertThat(cut, allOf(startsWith("a"), containsString("😀 … 1984002 characters left out … 😀"), endsWith("z")));
    }
}
