package systems.declared;

import cluster.Node;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import kit.Case;
import kit.Patience;
import kit.SetupError;
import kit.Unchecked;
import kit.text.Json;
import kit.text.Secrets;
import org.apache.commons.lang3.ObjectUtils;
import systems.declared.ValueLog.Value;

/**
 * Sets a new cluster up, and tries each request without faults. What fails here is a mistake in the file, so it ends
 * the case as ERROR.
 */
final class Trial {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Duration LIMIT_AFTER_MISTAKE = Duration.ofSeconds(3);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(2);
    private static final int WRITES = 2;

    private final Case c;
    private final SystemCluster cluster;
    private final SystemFile file;
    /** The first cluster of a hunt shows its requests, and also tries those that later ones leave out. */
    private final boolean isFirst;

    private final Set<Request> shown = new HashSet<>();

    Trial(Case c, SystemCluster cluster, boolean isFirst) {
        this.c = c;
        this.cluster = cluster;
        this.isFirst = isFirst;
        file = cluster.file;
    }

    void run(Optional<Values> values) {
        for (Request request : file.setUp) {
            boolean isForEach = request.scope().containsKey(Names.EACH);
            for (Member node : isForEach ? request.nodes() : request.nodes().subList(0, 1))
                save(request, isForEach ? succeed(request, List.of(node)) : succeed(request, request.nodes()));
        }
        values.ifPresent(this::tryValues);
        if (!isFirst) return;
        for (Request check : file.checks) check.nodes().forEach(node -> succeed(check, List.of(node)));
        file.actions.values().forEach(action -> succeed(action, action.nodes()));
    }

    private Response succeed(Request request, List<Member> nodes) {
        return succeed(request, nodes, node -> {
            View view = cluster.viewOf(node);
            return new Exchange(request.describe(view), request.send(view));
        });
    }

    private record Exchange(String sent, Response response) {}

    /** Tries the nodes in turn, since a cluster may need an election, and only its leader may serve. */
    private Response succeed(Request request, List<Member> nodes, Function<Member, Exchange> attempt) {
        var polling = new Polling(request.label() + " succeeds", scaled(LIMIT));
        var afterMistake = Patience.of(scaled(LIMIT_AFTER_MISTAKE));
        while (true) {
            Exchange last = null;
            for (Member node : nodes) {
                requireAlive();
                last = attempt.apply(node);
                if (!last.response.isSuccess()) continue;
                show(request, last.sent, last.response);
                return last.response;
            }
            boolean isHopeless = last.response.kind() != Response.Kind.FAILURE && afterMistake.isOver();
            if (isHopeless || !polling.goesOn(last.response))
                throw mistake(request, "fails without any fault", last.sent, last.response, adviceOn(last.response));
        }
    }

    private static String adviceOn(Response response) {
        if (response.status().contains("expect")) return "correct the request, or the expression of expect";
        if (response.status().startsWith("exit code 12"))
            return "install the program, or write ./NAME for one beside the driver";
        if (response.status().startsWith("no answer within"))
            return "raise timeout-seconds; for a command that waits for further values, add consumes: true";
        if (response.kind() == Response.Kind.FAILURE)
            return "check its address and the server's log; if the server accepts connections before it serves, give"
                    + " it ready";
        return "check its text and credentials, and create what it needs under set-up";
    }

    private void save(Request request, Response response) {
        request.saves().forEach((name, pointer) -> {
            JsonNode field = Unchecked.orElse(Json.MAPPER.missingNode(), () -> Json.MAPPER.readTree(response.text()))
                    .at(pointer);
            String value = pointer.isEmpty() ? response.text().strip() : field.asText();
            if ((!pointer.isEmpty() && (!field.isValueNode() || field.isNull()))
                    || value.chars().anyMatch(Character::isISOControl))
                throw mistake(
                        request,
                        "cannot save " + name,
                        request.describe(cluster.viewOf(request.nodes().getFirst())),
                        response,
                        "'" + pointer + "' must point to a text or number on one line; '' takes the whole answer");
            Secrets.keepVariables(Map.of(name.toUpperCase(Locale.ROOT), value)); // if its name says so
            cluster.saved.put(name, value);
        });
    }

    private void tryValues(Values values) {
        ValueRequests requests = values.requests;
        for (int i = 0; i < WRITES; i++)
            succeed(requests.write, requests.write.nodes(), node -> {
                Value value = values.log.beginWrite(node);
                return send(values, requests.write, value, value.write);
            });
        Comparison read = readBack(values);
        Response fullest = read.readings.stream()
                .map(ValueReader.Reading::response)
                .max(Comparator.comparingInt(response -> response.text().length()))
                .orElseThrow();
        show(requests.read, describeRead(values, read.readings.getFirst().node()), fullest);
        values.reader.learnFormFrom(fullest);
        requests.delete.ifPresent(delete -> {
            Value value = values.log.all().getLast();
            succeed(
                    delete,
                    delete.nodes(),
                    node -> send(
                            values,
                            delete,
                            value,
                            values.log.beginDelete(value, node).delete.orElseThrow()));
            var _ = readBack(values);
        });
    }

    private Exchange send(Values values, Request request, Value value, ValueLog.Change change) {
        return new Exchange(
                request.describe(cluster.viewOf(change.node).withValue(value.text)),
                values.send(request, value, change));
    }

    private String describeRead(Values values, Member node) {
        return values.requests.read.describe(
                cluster.viewOf(node).withValue(values.log.all().getLast().text));
    }

    private Comparison readBack(Values values) {
        FaultTimes none = values.faultTimes();
        Comparison read = values.settle(values.compare(none), scaled(LIMIT_AFTER_MISTAKE), none);
        Duration limit = scaled(ObjectUtils.min(values.requests.declaredDelay.orElse(LIMIT), LONGEST_DELAY));
        if (read.failed.stream().allMatch(it -> it.response().kind() == Response.Kind.FAILURE))
            read = values.settle(read, limit, none);
        requireAlive();
        if (read.isSettled() && !read.hasWrongData()) return read;
        throw mistakeIn(read, values);
    }

    private SetupError mistakeIn(Comparison read, Values values) {
        Request request = values.requests.read;
        ValueReader.Reading reading = Stream.concat(
                        read.failed.stream(),
                        read.readings.stream()
                                .sorted(Comparator.comparingInt(
                                        it -> it.numbers().size())))
                .findFirst()
                .orElseThrow();
        String sent = describeRead(values, reading.node());
        Response got = reading.response();
        if (reading.hasFailed())
            return mistake(
                    request,
                    "fails without any fault",
                    sent,
                    got,
                    values.requests.readsOneValue()
                            ? "an absent value must give a success or status 404; " + adviceOn(got)
                            : adviceOn(got));
        if (!read.invented.isEmpty())
            return mistake(
                    request,
                    "returns a value that was never written",
                    sent,
                    got,
                    "the answer repeats the request; let the read return only what is stored");
        if (read.hasWrongData())
            return mistake(
                    request,
                    "returns values that this cluster did not get, or parts of values",
                    sent,
                    got,
                    "keep all data in {data}, so that each cluster starts empty, and return whole values");
        if (!read.undeleted.isEmpty())
            return mistake(
                    values.requests.delete.orElseThrow(), "leaves its value readable", sent, got, "correct the delete");
        if (!read.diverged.isEmpty())
            return mistake(
                    request,
                    "finds a value at some nodes only",
                    sent,
                    got,
                    "make the nodes a cluster under set-up, or add sharded: true if each has a part of the values");
        return mistake(
                request,
                "does not return the written value " + read.missing.getFirst().text,
                sent,
                got,
                "the answer must have each value as plain text, without a limit on their number; if values appear"
                        + " late, add within-seconds");
    }

    private Duration scaled(Duration time) {
        return c.options().requestTimeout(time);
    }

    private void requireAlive() {
        cluster.deployment.processes().forEach(Node::requireAlive);
    }

    private void show(Request request, String sent, Response response) {
        if (isFirst && shown.add(request))
            c.announce(request.label() + ": " + sent + "\n    -> "
                    + (request.saves().isEmpty() ? response : response.status()));
    }

    private SetupError mistake(Request request, String problem, String sent, Response response, String advice) {
        return new SetupError(file.placeOf(request.place()) + ": " + request.label() + " " + problem + "\n  sent  "
                + sent + "\n  got   " + response + "\n  hint  " + advice);
    }
}
