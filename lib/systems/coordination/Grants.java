package systems.coordination;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import kit.Evidence;
import systems.own.Call;

/** The locks, permits and ids that clients were given. Each rule returns an argument for each breach. */
final class Grants {
    private final Map<String, List<Hold>> holds = new TreeMap<>();
    private final Map<String, List<Token>> tokens = new TreeMap<>();
    private final Map<Long, List<Call>> ids = new TreeMap<>();
    private final List<Long> grantNanos = new ArrayList<>();

    /** A hold is certain from the answer to its grant until the client asked for its release, whatever the leases. */
    private record Hold(Call grant, Call release) {}

    private record Token(long number, Call grant) {}

    /** Only for a release that the server confirmed: any other hold may have ended at once, with its lease. */
    synchronized void held(String name, Call grant, Call release) {
        holds.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Hold(grant, release));
    }

    synchronized void token(String lock, long number, Call grant) {
        grantNanos.add(System.nanoTime() - (grant.answered() - grant.asked()));
        tokens.computeIfAbsent(lock, _ -> new ArrayList<>()).add(new Token(number, grant));
    }

    synchronized void id(long id, Call call) {
        ids.computeIfAbsent(id, _ -> new ArrayList<>()).add(call);
    }

    /** A grant is both a write and an observation. */
    synchronized Evidence evidence() {
        return new Evidence(
                grantNanos.size(), grantNanos.size(), grantNanos.stream().mapToLong(Long::longValue));
    }

    synchronized int holdCount(String name) {
        return holds.getOrDefault(name, List.of()).size();
    }

    synchronized int tokenCount() {
        return tokens.values().stream().mapToInt(List::size).sum();
    }

    synchronized int idCount() {
        return ids.size();
    }

    synchronized List<String> moreHoldersThan(int permits, String name) {
        List<String> arguments = new ArrayList<>();
        List<Hold> open = new ArrayList<>();
        for (Hold hold : sorted(holds.getOrDefault(name, List.of()), Hold::grant)) {
            open.removeIf(other -> other.release.asked() <= hold.grant.answered());
            open.add(hold);
            if (open.size() <= permits) continue;
            List<Hold> shown = open.subList(open.size() - permits - 1, open.size());
            arguments.add(Call.argument(
                    "too many holders of " + name,
                    Stream.concat(
                                    shown.stream().map(Hold::grant),
                                    shown.stream().map(Hold::release))
                            .toList(),
                    shown.size() + " clients were granted it before any asked to release it, and each had held it."));
        }
        return arguments;
    }

    /** Grants that overlap in time may have their tokens in either order, but never the same one. */
    synchronized List<String> fallingTokens() {
        List<String> arguments = new ArrayList<>();
        tokens.forEach((lock, unsorted) -> {
            Map<Long, Token> byNumber = new HashMap<>();
            NavigableMap<Long, Token> greatestByTime = new TreeMap<>();
            for (Token b : sorted(unsorted, Token::grant)) {
                Optional.ofNullable(byNumber.put(b.number, b))
                        .or(() -> greater(greatestByTime.lowerEntry(b.grant.asked()), b))
                        .ifPresent(a -> arguments.add(Call.argument(
                                "tokens of " + lock,
                                List.of(a.grant, b.grant),
                                "B came after A, yet its token is no greater: a store cannot tell"
                                        + " which holder is stale.")));
                if (greater(greatestByTime.lastEntry(), b).isEmpty()) greatestByTime.put(b.grant.answered(), b);
            }
        });
        return arguments;
    }

    private static Optional<Token> greater(Map.Entry<Long, Token> entryOrNull, Token than) {
        return Optional.ofNullable(entryOrNull).map(Map.Entry::getValue).filter(token -> token.number > than.number);
    }

    synchronized List<String> repeatedIds() {
        return ids.values().stream()
                .filter(calls -> calls.size() > 1)
                .map(calls -> Call.argument("repeat of ids", calls.subList(0, 2), "A and B got the same id."))
                .toList();
    }

    private static <T> List<T> sorted(List<T> all, Function<T, Call> call) {
        return all.stream()
                .sorted(Comparator.comparingLong(one -> call.apply(one).answered()))
                .toList();
    }
}
