package history.files;

import com.fasterxml.jackson.databind.JsonNode;
import history.linear.Counterexample;
import history.linear.Invocation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Verdict;
import org.apache.commons.lang3.StringUtils;

/** The models that check an invariant of each read, and need no search. Each method takes one object's history. */
final class InvariantModels {
    private static final int SHOWN_CHARS = 100;
    private static final CheckResult SET_IS_COMPLETE =
            new CheckResult(Verdict.PASS, "the last read has each element that was acknowledged before it");

    private InvariantModels() {}

    /** Checks each key by itself. Returns the first failure, if there is one. */
    static CheckResult byKey(List<Op> history, Function<List<Op>, CheckResult> check) {
        boolean tuples = history.stream().allMatch(op -> Values.isPair(op.input()))
                && history.stream().anyMatch(op -> op.is("read"));
        return history.stream()
                .map(op -> tuples ? op.untupled() : op)
                .collect(Collectors.groupingBy(Op::key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(check)
                .min(Comparator.comparing(result -> result.verdict() == Verdict.PASS))
                .orElseThrow();
    }

    /** Checks the final reads: those after whose end no other one began. */
    static CheckResult set(List<Op> history, ReadCoverage coverage) {
        coverage.requireFinalReads();
        List<Op> reads = reads(history);
        long lastCall = reads.stream().mapToLong(Op::callNanos).max().orElse(0);
        for (Op read : reads) {
            if (read.returnNanos() < lastCall) continue;
            CheckResult result = finalRead(history, read);
            if (result.verdict() != Verdict.PASS) return result;
            List<String> elements =
                    read.members(read.output()).stream().map(Values::text).toList();
            coverage.read(read.key(), read.callNanos(), read.returnNanos(), elements);
        }
        for (Op op : history)
            if (op.is("add") && op.ok())
                coverage.write(op.key(), op.callNanos(), op.returnNanos(), Values.text(op.argument()));
        return SET_IS_COMPLETE;
    }

    private static CheckResult finalRead(List<Op> history, Op read) {
        List<Op> adds = history.stream()
                .filter(op -> op.is("add") && !op.failed() && op.callNanos() < read.returnNanos())
                .toList();
        Map<String, Long> attempts =
                adds.stream().collect(Collectors.groupingBy(add -> Values.text(add.argument()), Collectors.counting()));
        Map<String, Integer> found = new HashMap<>();
        for (JsonNode member : read.members(read.output())) {
            String element = Values.text(member);
            if (!attempts.containsKey(element))
                return violation(
                        "unexpected element",
                        "A has " + element + ", but no add of it can have succeeded by then.",
                        read);
            if (found.merge(element, 1, Integer::sum) > attempts.get(element))
                return violation("duplicate element", "A has " + element + " more often than it was added.", read);
        }
        List<Op> acknowledged = adds.stream()
                .filter(add -> add.ok() && add.returnNanos() < read.callNanos())
                .toList();
        List<Op> lost = acknowledged.stream()
                .filter(add -> !found.containsKey(Values.text(add.argument())))
                .toList();
        if (lost.isEmpty()) return SET_IS_COMPLETE;
        return violation(
                "lost element",
                "A was acknowledged before B began, and B lacks it. Lost: " + lost.size() + " of " + acknowledged.size()
                        + ".",
                lost.getFirst(),
                read);
    }

    static CheckResult counter(List<Op> history, long initial, ReadCoverage coverage) {
        coverage.addAll(history, "read");
        List<Op> adds =
                history.stream().filter(op -> op.is("add") && !op.failed()).toList();
        Sums up = Sums.of(
                adds.stream().filter(add -> add.integer(add.argument()) > 0).toList());
        Sums down = Sums.of(
                adds.stream().filter(add -> add.integer(add.argument()) < 0).toList());
        for (Op read : reads(history)) {
            long value = read.output().isNull() ? 0 : read.integer(read.output());
            long least = initial + up.certain(read) + down.possible(read);
            long most = initial + up.possible(read) + down.certain(read);
            if (value < least || value > most)
                return violation(
                        "counter out of bounds", "The adds until then allow only " + least + " to " + most + ".", read);
        }
        return new CheckResult(Verdict.PASS, "each read is within its bounds");
    }

    /** Running totals of adds, by the time of their acknowledgement and of their invocation. */
    private record Sums(NavigableMap<Long, Long> acknowledged, NavigableMap<Long, Long> invoked) {
        static Sums of(List<Op> adds) {
            return new Sums(
                    totals(adds.stream().filter(Op::ok), Op::returnNanos), totals(adds.stream(), Op::callNanos));
        }

        private static NavigableMap<Long, Long> totals(Stream<Op> adds, ToLongFunction<Op> time) {
            NavigableMap<Long, Long> totals = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
            adds.sorted(Comparator.comparingLong(time))
                    .forEachOrdered(add -> totals.put(
                            time.applyAsLong(add),
                            Math.addExact(
                                    totals.lastEntry().getValue(),
                                    add.argument().asLong())));
            return totals;
        }

        long certain(Op read) {
            return acknowledged.lowerEntry(read.callNanos()).getValue();
        }

        long possible(Op read) {
            return invoked.lowerEntry(read.returnNanos()).getValue();
        }
    }

    /** Without a given total, the first read sets it. */
    static CheckResult bank(List<Op> history, Optional<Long> total, boolean allowNegative, ReadCoverage coverage) {
        coverage.addAll(history, "read");
        List<Op> reads = reads(history);
        for (Op read : reads) {
            if (!read.output().isContainerNode())
                throw read.broken("expected a map of balances, but found " + read.output());
            if (read.output().valueStream().anyMatch(JsonNode::isNull))
                return violation("missing balance", "An account of A has no balance.", read);
            long sum = sum(read);
            if (total.isPresent() && sum != total.get())
                return violation("wrong total", "A sums to " + sum + ", and not to " + total.get() + ".", read);
            if (sum != sum(reads.getFirst()))
                return violation(
                        "wrong total",
                        "A sums to " + sum(reads.getFirst()) + " and B to " + sum + ", but transfers keep the total.",
                        reads.getFirst(),
                        read);
            if (!allowNegative && read.output().valueStream().anyMatch(balance -> balance.asLong() < 0))
                return violation(
                        "negative balance",
                        "An account of A is overdrawn; --allow-negative-balances permits that.",
                        read);
        }
        return new CheckResult(Verdict.PASS, "each read has the same total");
    }

    private static long sum(Op read) {
        return read.output().valueStream().mapToLong(read::integer).reduce(0, Math::addExact);
    }

    private static List<Op> reads(List<Op> history) {
        return history.stream().filter(op -> op.is("read") && op.ok()).toList();
    }

    private static CheckResult violation(String name, String reason, Op... operations) {
        List<Invocation<String, String>> shown = Stream.of(operations)
                .map(op -> op.is("read")
                        ? op.invocation("read", brief(op.output()))
                        : op.<String, String>invocation("add " + brief(op.argument()), null))
                .toList();
        return CheckResult.of(Counterexample.of(name, operations[0].key(), shown, reason));
    }

    private static String brief(JsonNode value) {
        return StringUtils.abbreviateMiddle(Values.text(value), " … ", SHOWN_CHARS);
    }
}
