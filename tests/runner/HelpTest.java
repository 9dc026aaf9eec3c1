package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class HelpTest {
    @ParameterizedTest
    @ValueSource(strings = {"--minutes", "--shrink-minutes", "--schedule", "--faults", "--choose", "--keep-going"})
    void theHelpOfAHuntShowsItsOptions(String flag) {
        var asked = new RunOptions();
        var line = asked.commandLine();
        assertThat(asked.shown().hidden(), hasItem(flag));
        line.parseArgs("--tags", "hunt");
        assertThat(asked.shown().hidden(), not(hasItem(flag)));
        assertThat(asked.shown().in(line).getUsageMessage(), containsString(flag));
    }

    @Test
    void optionsStandUnderTheirHeadings() {
        var asked = new RunOptions();
        String help = asked.shown().in(asked.commandLine()).getUsageMessage();
        assertThat(help, stringContainsInOrder("Selection:", "--shard", "Execution:", "--jobs", "Target:", "--driver"));
        assertThat("a heading without visible options", help, not(containsString("Pipeline:")));
    }
}
