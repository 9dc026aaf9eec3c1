package runner;

import compile.CaseTemplate;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.Header;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;

/** {@code new --from}: a scratch copy of a case, with a class of its own and a header that fits its place. */
record CaseCopy(Repository repository) {
    private static final Pattern KIT = Pattern.compile("(?m)^(//DEPS )\\S*lib/Casebook\\.java");
    /** The copy judges no contract, and needs no flag to run. */
    private static final Pattern DROPPED = Pattern.compile("(?m)^//(CLAUSES|GATE) .*\\R");

    /** The name is a word or a path. Returns what to tell the user. */
    String write(String selector, Optional<String> name) {
        Header original = original(selector);
        Path file = fileOf(name.orElse(original.name().replaceFirst("^\\d+_", "") + "_copy"));
        var template = new CaseTemplate(file, repository);
        String mainClass = template.className().equals(original.mainClass())
                ? original.mainClass() + "Copy"
                : template.className();
        String text = Unchecked.get("cannot read " + original.file(), () -> TextFile.typed(original.file()));
        text = KIT.matcher(DROPPED.matcher(text).replaceAll(""))
                .replaceFirst("$1" + Matcher.quoteReplacement(template.kit()));
        NewCase.create(file, text.replaceAll("(?<![\\w.])" + original.mainClass() + "\\b", mainClass));
        return CommandText.path(file) + "\nrun it: " + CommandText.aCase(file, !file.startsWith(repository.cases()));
    }

    private Header original(String selector) {
        var selection = new Selection(Selector.parse(List.of(selector)), Optional.empty(), List.of(), List.of());
        List<CaseFile> found = selection.of(CaseFile.all(repository));
        if (found.size() != 1) throw new UsageError("--from " + selector + ": name one case, such as 013");
        return found.getFirst()
                .header()
                .orElseThrow(() -> new UsageError(found.getFirst().problem().orElseThrow()));
    }

    private Path fileOf(String name) {
        Path file = Path.of(name.endsWith(".java") ? name : name + ".java");
        boolean isInCases = file.getNameCount() == 1 && !repository.isElsewhere();
        return (isInCases ? repository.cases().resolve(file) : file.toAbsolutePath()).normalize();
    }
}
