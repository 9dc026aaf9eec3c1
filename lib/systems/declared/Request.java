package systems.declared;

import driver.yaml.Template;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import kit.UsageError;
import kit.text.Causes;
import kit.text.ConfigNode;

/**
 * A request of the file.
 *
 * @param label what messages call it, such as {@code write}
 * @param nodes those that it may be sent to
 * @param saves a JSON pointer for each name; the empty one takes the whole answer
 */
record Request(
        String label,
        ConfigNode place,
        Transport transport,
        Map<String, Names.Meaning> scope,
        List<Member> nodes,
        Optional<Pattern> expected,
        Duration timeout,
        Map<String, String> saves) {

    boolean mentions(String placeholder) {
        return transport.templates().stream()
                .anyMatch(text -> Template.namesIn(text).contains(placeholder));
    }

    String describe(View view) {
        return Response.brief(transport.describe(new Transport.Call(view, scope, expected, Optional.empty())));
    }

    /** Never throws for a failure of the server. */
    Response send(View view) {
        return exchange(new Transport.Call(view, scope, expected, Optional.empty()), timeout);
    }

    /** The same, for an answer that goes on after a match of {@code expect}. */
    Response sendRead(View view, Optional<Duration> quiet) {
        Optional<Pattern> end = mentions(Names.VALUE) ? expected : Optional.empty();
        return exchange(new Transport.Call(view, scope, end, quiet), timeout.plus(quiet.orElse(Duration.ZERO)));
    }

    /** An interrupt ends the socket calls of a virtual thread, so all transports share this deadline. */
    private Response exchange(Transport.Call call, Duration time) {
        Duration limit = call.view().cluster().requestTimeout(time);
        var task = new FutureTask<>(() -> transport.send(call));
        Thread.startVirtualThread(task);
        try {
            return matched(task.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Response.failure("no answer within " + limit.toSeconds() + " s");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UsageError wrong)
                throw new UsageError(
                        call.view().cluster().file.placeOf(place) + ": " + label + ": " + wrong.getMessage());
            if (e.getCause() instanceof Error fatal) throw fatal;
            return Response.failure(Causes.told(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Response.failure("interrupted");
        } finally {
            task.cancel(true);
        }
    }

    private Response matched(Response response) {
        if (!response.isSuccess()
                || expected.isEmpty()
                || expected.get().matcher(response.text()).find()) return response;
        return new Response(Response.Kind.FAILURE, response.status() + ", but no match of expect", response.text());
    }
}
