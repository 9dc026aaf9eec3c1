package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeaderTest {
    private static final Path FILE = Path.of("cases/013_s3_gateway_basic.java");
    private static final String WHOLE = """
        ///usr/bin/env jbang "$0" "$@" ; exit $?
        //DESCRIPTION It holds.
        //MAIN S3GatewayBasic
        //DEPS ../lib/Casebook.java
        //DEPS a:b:1
        //SYSTEM rimio
        //NEEDS redis
        //GATE include-s3
        //TAGS s3 quick,slow
        //CLAUSES 31 32
        //TIMEOUT 60
        //LONG a lease lasts a minute

        import x;
        //TAGS too-late
        """;

    private static Header parse(String text) { return Header.parse(FILE, text.lines().toList()); }

    private static String complaint(Path file, String text) { return assertThrows(Header.Broken.class, () -> Header.parse(file, text.lines().toList())).getMessage(); }

    @Test void readsAllLines() {
        Header h = parse(WHOLE);
        assertThat(h.number(), is(13));
        assertThat(h.id(), is("013"));
        assertThat(h.name(), is("013_s3_gateway_basic"));
        assertThat(h.description(), is("It holds."));
        assertThat(h.mainClass(), is("S3GatewayBasic"));
        assertThat(h.system(), is("rimio"));
        assertThat(h.needs(), contains("redis"));
        assertThat(h.gate(), is(Optional.of("include-s3")));
        assertThat(h.tags(), contains("s3", "quick", "slow"));
        assertThat(h.clauses(), contains(31, 32));
        assertThat(h.deps(), contains("../lib/Casebook.java", "a:b:1"));
        assertThat(h.timeoutSeconds(), is(Optional.of(60)));
        assertThat(h.longBecause(), is(Optional.of("a lease lasts a minute")));
    }

    @Test void clausesMayNameTheChecksThatJudgeThem(@TempDir Path temp) throws Exception {
        Path file = Files.writeString(temp.resolve("013_x.java"), WHOLE.replace("31 32", "31 *.xml-code get.code 32, 33 *is-501"));
        assertThat(Header.of(file).clauses(), contains(31, 32, 33));
        assertThat(Header.of(file).judged(), is(Map.of(31, List.of("*.xml-code", "get.code"), 32, List.of(), 33, List.of("*is-501"))));
        for (String wrong : List.of("thirty", "*.xml-code 31", "31 thirty")) assertThat(complaint(FILE, WHOLE.replace("31 32", wrong)), containsString("is neither a clause number nor a check that follows one"));
    }

    @Test void namesWhatIsBroken() {
        for (String key : List.of("DESCRIPTION", "MAIN", "SYSTEM")) {
            assertThat(complaint(FILE, WHOLE.replaceFirst("(?m)^(//" + key + " .*\n)", "$1$1")), containsString("more than one line //" + key));
        }
        assertThat(complaint(FILE, WHOLE.replace("//DEPS ../lib", "//DEPS ../lab")), containsString("no line //DEPS ../lib/Casebook.java"));
        assertThat(complaint(FILE, WHOLE.replace("S3GatewayBasic", "13th")), containsString("is not a class name"));
        assertThat(complaint(FILE, WHOLE.replace("//TIMEOUT 60", "//TIMEOUT soon")), containsString("//TIMEOUT has a value that is not a number"));
        assertThat(complaint(FILE, "//DEPS ../lib/Casebook.java"), is("013_s3_gateway_basic.java: no line //MAIN"));
    }

    @Test void aWordThatIsNearlyOneIsNotPassedOver() {
        Map<String, String> meant = Map.of("//GATES slow", "//GATE ",
            "//TIMEOUTS 5", "//TIMEOUT ", "// GATE slow", "//GATE ", "//TIMOUT 5", "//TIMEOUT ", "//TAG quick", "//TAGS ",
            "//CLAUSE 1", "//CLAUSES ", "//GATE: slow", "//GATE ", "//MEMORY 100", "//MEMORY_MIB ",
            "//WIEGHT 2", "//WEIGHT ", "//GATE", "//GATE ");
        meant.forEach((typed, right) -> {
            String warning = parse(WHOLE.replace("//TIMEOUT 60", typed)).warning().orElseThrow();
            assertThat(warning, allOf(containsString("'" + typed + "'"), containsString("write " + right)));
        });
        for (String comment : List.of("//DATE 2026-12-23", "//TODO more", "// Long runs need it", "//NOTE x", "//JAVA 25+",
            "//REPOS central", "//FILES a", "// A gate", "// SYSTEM-wide", "//SPDX-License-Identifier: MIT"))
            assertThat(parse(WHOLE.replace("//TIMEOUT 60", comment)).misspelt(), is(empty()));
    }

    @Property(tries = 300) boolean anyTextParsesOrIsBroken(@ForAll @Size(max = 6) List<String> lines) {
        try {
            return Header.parse(FILE, lines).number() == 13;
        } catch (Header.Broken e) {
            return e.getMessage().startsWith("013_s3_gateway_basic.java: ");
        }
    }
}
