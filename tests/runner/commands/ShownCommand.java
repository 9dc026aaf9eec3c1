package runner.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A command line that a text shows, split as a shell would split it. */
record ShownCommand(String script, List<String> arguments) {
    /** A script after jbang, or the installed command at the start of a line, a code span or a comment's remark. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)(?:jbang (?:casebook/)?([\\w/]+\\.java)|(?:^ +|^|`|: |&& |\\$ |=\\w+ )casebook(?= ))([^`\\n]*)");

    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^\\s'\"])+");
    private static final Pattern END = Pattern.compile("[#|&>;].*|2>.*|-->|…|\\.\\.\\.|\\$\\(.*");
    private static final Pattern PLACEHOLDER = Pattern.compile("N|NNN|CASE|FILE");

    static List<ShownCommand> allIn(String text) {
        String joined = text.replace("\\\n", " ").replaceAll("\\$\\{\\{.*?}}|\\$\\(\\(.*?\\)\\)|\\$\\w+", "1");
        List<ShownCommand> commands = new ArrayList<>();
        Matcher found = COMMAND.matcher(joined);
        // the search goes on within the line, whose comment may show another command
        for (int from = 0; found.find(from); from = found.start(2))
            commands.add(
                    new ShownCommand(found.group(1) == null ? "run_all.java" : found.group(1), words(found.group(2))));
        return commands;
    }

    /** Placeholders become 1, which is a case, a number and a file name. */
    private static List<String> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(MatchResult::group)
                .takeWhile(END.asMatchPredicate().negate())
                .map(word -> PLACEHOLDER.matcher(word).matches() ? "1" : word.replaceAll("['\"]", ""))
                .toList();
    }
}
