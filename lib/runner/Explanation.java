package runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Gate;
import kit.Header;
import kit.Ledger;
import kit.Options;
import kit.Repository;
import kit.cli.SystemNames;

/** What {@code explain} tells of a case: its claim, what it needs, what is known of it, and what it came to before. */
record Explanation(Repository repository, Options options, List<PastRuns> pasts, List<Contract> contracts) {
    Explanation(Repository repository, Options options) {
        this(repository, options, PastRuns.ofAllTargets(repository), Contract.all(repository));
    }

    List<String> lines(CaseFile f) {
        if (f.problem().isPresent()) return List.of(f.name(), row("broken", f.problem().get()));
        Header h = f.header().orElseThrow();
        List<String> lines = new ArrayList<>(List.of(f.name() + ": " + h.description()));
        lines.add(row("system", SystemNames.documented(h.system()) + (h.needs().isEmpty() ? "" : ", needs " + String.join(", ", h.needs()))));
        h.gate().ifPresent(name -> lines.add(row("gate", gate(name))));
        if (!h.tags().isEmpty()) lines.add(row("tags", String.join(" ", h.tags())));
        clauses(h).forEach(text -> lines.add(row("clause", text)));
        lines.add(row("limits", options.limit(h).toSeconds() + " s, " + lanes(h) + (h.memoryMib() == 0 ? "" : ", " + h.memoryMib() + " MiB")));
        pasts.forEach(p -> before(p, f).ifPresent(text -> lines.add(row("before", text))));
        known(h).forEach(text -> lines.add(row("known", text)));
        lines.add(row("run it", f.typed()));
        return lines;
    }

    private static String row(String name, String text) { return "  %-8s %s".formatted(name, text); }

    private String gate(String name) {
        Optional<Gate> gate = Gate.named(name);
        if (gate.isEmpty()) return name + ", which is unknown";
        return name + gate.get().shutReason(options, true).map(why -> " is shut: " + why).orElse(" is open");
    }

    private static String lanes(Header h) {
        if (h.weight() == 0) return "mostly waits";
        return h.weight() == Header.ALONE ? "runs alone" : h.weight() == 1 ? "1 lane" : h.weight() + " lanes";
    }

    /** What each clause promises; its number alone where no contract is at hand. */
    private Stream<String> clauses(Header h) {
        Optional<Contract> contract = contracts.stream().filter(k -> k.system().equals(h.system())).findFirst();
        return h.clauses().stream().map(n -> contract.map(k -> k.clauses().get(n)).map(clause -> clause.name() + ": " + clause.promise()).orElse("" + n));
    }

    private static Optional<String> before(PastRuns past, CaseFile f) {
        if (past.verdicts(f).isEmpty()) return Optional.empty();
        String verdicts = past.verdicts(f).stream().map(Enum::name).collect(Collectors.joining(" "));
        String took = past.lastMs(f).map(ms -> String.format(Locale.ROOT, ", %.1f s", ms / 1000.0)).orElse("");
        return Optional.of(past.target + took + ", newest last: " + verdicts);
    }

    private Stream<String> known(Header h) {
        Ledger ledger = Ledger.of(repository, options, options.target(h));
        return ledger.about(h.id()).stream().map(r -> "%s on %s: %s".formatted(r.check(), ledger.target(), r.summary()));
    }
}
