package systems.declared;

import driver.yaml.Template;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kit.os.OperatingSystem;

/** A request by {@code run}. Success is exit code 0. */
record ShellTransport(String line) implements Transport {
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@%+=:,./-]+");

    @Override
    public List<String> templates() {
        return List.of(line);
    }

    @Override
    public String describe(Call call) {
        return call.fill(line);
    }

    /** A secret, and a value that the shell might interpret, reach the line through a variable. */
    @Override
    public Response send(Call call) throws IOException, InterruptedException {
        Map<String, String> variables = new HashMap<>();
        String script = Template.fillInContext(line, found -> {
            String name = Template.nameOf(found);
            String value = call.valueOf(name);
            if (PLAIN_WORD.matcher(value).matches() && !name.startsWith(Template.SECRET)) return value;
            String variable = "CASEBOOK_TEXT_" + (variables.size() + 1);
            variables.put(variable, value);
            char quote = openQuote(line.substring(0, found.start()));
            String expansion = "${" + variable + "}";
            if (quote == '"') return expansion;
            return quote == '\'' ? "'\"" + expansion + "\"'" : "\"" + expansion + "\"";
        });
        return call.view().cluster().programs.run(wordsOf(script), variables, call.quiet());
    }

    /** A shell would double the cost of a plain command. */
    private static List<String> wordsOf(String script) {
        List<String> words = List.of(script.strip().split(" +", -1));
        boolean isPlain = words.stream().allMatch(PLAIN_WORD.asMatchPredicate())
                && words.getFirst().matches("[\\w.-]+")
                && OperatingSystem.onPath(words.getFirst()).isPresent();
        return isPlain ? words : List.of("sh", "-c", script);
    }

    /** The quote that is open at the end of this text, or a space. A command substitution begins anew. */
    private static char openQuote(String text) {
        Deque<Character> outer = new ArrayDeque<>();
        char quote = ' ';
        boolean isEscaped = false;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (isEscaped) isEscaped = false;
            else if (next == quote && quote != ' ') quote = ' ';
            else if (quote == '\'') continue;
            else if (next == '\\') isEscaped = true;
            else if (next == '(' && (quote == ' ' || text.charAt(i - 1) == '$')) {
                outer.push(quote);
                quote = ' ';
            } else if (quote == ' ' && next == ')' && !outer.isEmpty()) quote = outer.pop();
            else if (quote == ' ' && (next == '"' || next == '\'')) quote = next;
        }
        return quote;
    }
}
