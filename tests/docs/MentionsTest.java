package docs;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Repository;
import org.junit.jupiter.api.Test;
import runner.Contract;

/** Whoever names a contract, a heading of one or a clause, in code, documents or ledgers, names one that is there. */
class MentionsTest {
    private static final String PAGE =
            "(?<!\\w)(?:docs/(?:(?:contracts|reference|results|internals)/)?|contracts/)[\\w-]+\\.md";
    private static final String HEADINGS = "(?:#[\\w-]+(?:, #[\\w-]+)*)?";
    private static final String WEB_ADDRESS = "https://[^\\s)]+";
    private static final List<String> FOLDERS =
            List.of("cases", "docs", "drivers", "expected", "lib", "reference", "servers", "tests");

    private final Repository repository = Repository.find();

    @Test
    void everyMentionLeadsSomewhere() throws Exception {
        Set<String> clauses = Contract.all(repository).stream()
                .flatMap(k -> k.clauses().values().stream())
                .flatMap(k -> Stream.of(k.name(), k.name().replaceFirst("^[A-Z]", "")))
                .collect(Collectors.toSet()); // headers leave the letter out
        List<String> lost = new ArrayList<>();
        for (Path file : files()) {
            String text = ClauseTables.read(file);
            Stream<String> documents = found(PAGE + HEADINGS, text.replaceAll(WEB_ADDRESS, ""))
                    .map(MatchResult::group)
                    .filter(m -> !leads(m));
            Stream<String> named = found("(?<![\\w.:-])[KPR]\\d{1,2}(?![\\w-]|\\.\\w)", text)
                    .map(MatchResult::group)
                    .filter(m -> !clauses.contains(m));
            Stream<String> numbered = found("(?i)\\bclauses?:? \"?\\d+(?:(?:, | and | to |-)\\d+)*", text)
                    .map(MatchResult::group)
                    .filter(m -> !found("\\d+", m)
                            .allMatch(n -> clauses.contains(n.group())
                                    || n.group().length()
                                            == 3)); // a ledger may name a case, for what it asserts beyond its clauses
            Stream.of(documents, named, numbered)
                    .flatMap(s -> s)
                    .forEach(m -> lost.add(repository.shown(file) + ": " + m));
        }
        assertThat(lost, is(empty()));
    }

    @Test
    void aLostMentionIsSeen() throws Exception {
        assertThat(
                Stream.of(
                                "docs/contracts/log.md",
                                "contracts/log.md#bounds",
                                "docs/contracts/pipeline.md#manifest, #operators",
                                "docs/reference/runner.md#random-runs")
                        .filter(m -> !leads(m))
                        .toList(),
                is(empty()));
        assertThat(
                Stream.of(
                                "contracts/lag.md",
                                "docs/contracts/log.md#bound",
                                "docs/contracts/pipeline.md#manifest, #nobody")
                        .filter(this::leads)
                        .toList(),
                is(empty()));
    }

    private static Stream<MatchResult> found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }

    private boolean leads(String mention) {
        String[] parts = mention.split("(, )?#");
        Path document = repository.root().resolve(parts[0].startsWith("docs/") ? parts[0] : "docs/" + parts[0]);
        return Files.exists(document)
                && DocumentsTest.anchors(document).containsAll(List.of(parts).subList(1, parts.length));
    }

    private List<Path> files() throws Exception {
        List<Path> files = new ArrayList<>(List.of(repository.root().resolve("README.md")));
        for (String folder : FOLDERS) {
            try (Stream<Path> all = Files.walk(repository.root().resolve(folder))) {
                all.filter(f -> f.toString().matches(".*\\.(java|md|tla|txt|yaml|yml)")
                                && !f.endsWith("MentionsTest.java"))
                        .forEach(files::add);
            }
        }
        return files;
    }
}
