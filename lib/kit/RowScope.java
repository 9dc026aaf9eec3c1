package kit;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.text.ConfigNode;

/**
 * The releases and findings that a row of a ledger is about, and what its makers say of it.
 *
 * @param link the makers' page; empty if there is none
 */
public record RowScope(Releases releases, Kind kind, String link, RowConditions conditions) {
    static final List<String> KEYS = List.of("releases", "kind", "link");

    public enum Kind {
        BUG,
        CHOICE,
        UNCLASSIFIED
    }

    static RowScope read(Map<String, ConfigNode> row) throws IOException {
        Kind kind = switch (text(row, "kind").toLowerCase(Locale.ROOT)) {
            case "bug" -> Kind.BUG;
            case "choice" -> Kind.CHOICE;
            case "" -> Kind.UNCLASSIFIED;
            default -> throw row.get("kind").wrong(" is neither bug nor choice");
        };
        if (kind == Kind.CHOICE && text(row, "link").isEmpty())
            throw row.get("kind").wrong(" is choice, which needs a link to the page that documents it");
        try {
            return new RowScope(Releases.of(text(row, "releases")), kind, text(row, "link"), new RowConditions(row));
        } catch (IllegalArgumentException e) {
            throw row.get("releases").wrong(": " + e.getMessage());
        }
    }

    private static String text(Map<String, ConfigNode> row, String key) throws IOException {
        return row.containsKey(key) ? row.get(key).text().strip() : "";
    }

    /** As an addition to a sentence; empty for a row that says none of it. */
    public String suffix() {
        String words = switch (kind) {
            case BUG -> "a bug";
            case CHOICE -> "a documented choice";
            case UNCLASSIFIED -> "";
        };
        return Stream.of(words, releases.toString().isEmpty() ? "" : "releases " + releases, link)
                .filter(part -> !part.isEmpty())
                .map(part -> "; " + part)
                .collect(Collectors.joining());
    }
}
