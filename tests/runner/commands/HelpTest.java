package runner.commands;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.util.List;
import java.util.regex.Pattern;
import kit.cli.CommandText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HelpTest {
    private static final Pattern OPTION_ROW = Pattern.compile("(?m)^ {2,6}(?:-\\w, )?(--[\\w-]+)");

    static Iterable<String> topics() {
        return new HelpCommand.Topics();
    }

    private static List<String> optionsIn(String help) {
        return OPTION_ROW.matcher(help).results().map(row -> row.group(1)).toList();
    }

    private static List<String> optionsOf(String line) {
        return optionsIn(Invocation.output(line));
    }

    @ParameterizedTest
    @MethodSource("topics")
    void aHelpHasAnExampleAndAtMostFifteenOptions(String topic) {
        String help = Invocation.output("help " + topic);
        assertThat(help, containsString("Examples:\n  " + CommandText.command("")));
        assertThat(optionsIn(help), hasSize(lessThanOrEqualTo(15)));
        if (CommandName.of(topic).isPresent()) assertThat(Invocation.output(topic + " --help"), is(help));
    }

    @Test
    void theOverviewListsEachCommand() {
        String overview = Invocation.output("--help");
        for (CommandName name : CommandName.values()) assertThat(overview, containsString("\n  " + name.word()));
        assertThat(Invocation.output("help"), is(overview));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--minutes", "--shrink-minutes", "--schedule", "--faults", "--choose", "--keep-going"})
    void theHelpOfAHuntShowsItsOptions(String flag) {
        assertThat(optionsOf("help run"), not(hasItem(flag)));
        assertThat(optionsOf("--tags hunt --help"), hasItem(flag));
        assertThat(optionsOf("help --all hunt"), hasItem(flag));
    }

    @Test
    void optionsThatDoNotApplyAndAliasesAreHidden() {
        assertThat(optionsOf("help --all hunt"), allOf(not(hasItem("--at")), not(hasItem("--keep-running"))));
        assertThat(optionsOf("help --all why"), is(empty()));
    }

    @Test
    void aSystemShowsTheOptionsOfItsProducts() {
        assertThat(optionsOf("help log"), allOf(hasItem("--kafka-version"), not(hasItem("--redis-url"))));
        assertThat(optionsOf("help pond"), hasItem("--depth"));
    }

    @Test
    void optionsStandUnderTheirHeadings() {
        String help = Invocation.output("help --all log");
        assertThat(help, stringContainsInOrder("Selection:", "--shard", "Execution:", "--jobs", "Target:", "--driver"));
        assertThat("a heading without visible options", help, not(containsString("Pipeline:")));
    }
}
