package probe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The server's own functions that have run and that have not, by package. */
public record FunctionCoverage(List<Part> packages) {
    private static final int PACKAGES_NAMED = 4;

    public record Part(String name, List<String> reached, List<String> unreached) {
        int size() {
            return reached.size() + unreached.size();
        }
    }

    static FunctionCoverage of(Map<String, String> packageOfFunction, Set<String> reached) {
        Map<String, Part> parts = new TreeMap<>();
        new TreeMap<>(packageOfFunction).forEach((function, name) -> {
            Part part = parts.computeIfAbsent(name, _ -> new Part(name, new ArrayList<>(), new ArrayList<>()));
            (reached.contains(function) ? part.reached() : part.unreached()).add(function);
        });
        return new FunctionCoverage(List.copyOf(parts.values()));
    }

    /** One line with the largest gaps; empty if no node was probed. */
    public String summary() {
        if (packages.isEmpty()) return "";
        int reached = packages.stream().mapToInt(part -> part.reached().size()).sum();
        int all = packages.stream().mapToInt(Part::size).sum();
        String gaps = packages.stream()
                .filter(part -> !part.unreached().isEmpty())
                .sorted(Comparator.comparingInt(part -> -part.unreached().size()))
                .limit(PACKAGES_NAMED)
                .map(part -> part.unreached().size() + " of " + part.size() + " in " + part.name())
                .collect(Collectors.joining(", "));
        return reached + " of " + all + " ran (" + 100 * reached / all + "%)"
                + (gaps.isEmpty() ? "" : "; never ran: " + gaps);
    }
}
