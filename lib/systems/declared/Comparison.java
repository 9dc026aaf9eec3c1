package systems.declared;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import systems.declared.ValueLog.Value;

/** The differences between one reading of all nodes and what the clients were told. */
final class Comparison {
    final List<ValueReader.Reading> readings;
    final List<ValueReader.Reading> failed;
    /** Owed, and at no node. */
    final List<Value> missing = new ArrayList<>();
    /** Owed to be gone, and at all nodes. */
    final List<Value> undeleted = new ArrayList<>();
    /** At some replicas only. */
    final List<Value> diverged = new ArrayList<>();

    final List<Value> duplicated = new ArrayList<>();
    final List<Integer> invented;
    final List<Value> confirmed = new ArrayList<>();
    int confirmedDeletes;

    Comparison(
            List<Value> values,
            List<ValueReader.Reading> readings,
            ValueRequests requests,
            Predicate<ValueLog.Change> isOwed,
            int mentions) {
        this.readings = readings;
        failed = readings.stream().filter(ValueReader.Reading::hasFailed).toList();
        invented = readings.stream()
                .filter(reading -> !reading.hasFailed())
                .flatMap(reading -> reading.numbers().elementSet().stream())
                .filter(number -> number < 1 || number > values.size())
                .distinct()
                .toList();
        for (Value value : values) {
            IntSummaryStatistics counts = readings.stream()
                    .mapToInt(it -> it.numbers().count(value.number))
                    .summaryStatistics();
            boolean isPresent = counts.getMax() > 0;
            boolean mustBePresent = value.delete.isEmpty() && isOwed.test(value.write);
            boolean mustBeAbsent = value.delete.filter(isOwed).isPresent();
            if (!isPresent && mustBePresent) missing.add(value);
            else if (isPresent && counts.getMin() == 0 && !requests.isSharded) diverged.add(value);
            else if (isPresent && mustBeAbsent) undeleted.add(value);
            else if (mustBePresent) confirmed.add(value);
            else if (mustBeAbsent) confirmedDeletes++;
            if (requests.isUnique && (requests.isSharded ? counts.getSum() : counts.getMax()) > mentions)
                duplicated.add(value);
        }
    }

    /** The values for which waiting may still help. */
    List<Value> unsettled() {
        return Stream.of(missing, undeleted, diverged).flatMap(List::stream).toList();
    }

    boolean isSettled() {
        return failed.isEmpty() && unsettled().isEmpty();
    }

    /** Wrong data, which no wait excuses. */
    boolean hasWrongData() {
        return !invented.isEmpty()
                || readings.stream().anyMatch(reading -> !reading.damaged().isEmpty());
    }

    @Override
    public String toString() {
        if (!failed.isEmpty())
            return "the read of " + failed.getFirst().node() + " gave "
                    + failed.getFirst().response();
        return missing.size() + " values are missing, " + diverged.size() + " differ between replicas, and "
                + undeleted.size() + " deleted ones are there";
    }
}
