package systems.service;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import kit.Case;
import kit.Evidence;
import kit.FailureKind;
import kit.text.Causes;
import kit.verdict.RequestOutcome;
import org.hamcrest.Description;
import org.hamcrest.Matcher;
import org.hamcrest.TypeSafeDiagnosingMatcher;

/** Values that clients send, none of them twice, and the promises that a service makes about them. */
public final class SentValues {
    private static final int SHOWN = 4;
    private final Case c;
    /** The map from each value to its request keeps the order of sending. */
    private final Map<String, Sent> all = new LinkedHashMap<>();

    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
    private final Map<Thread, String> clientNames = new HashMap<>();

    private record Sent(String client, int number, String told, boolean acknowledged) {}

    /** Sends one value, and returns whether it was acknowledged. */
    @FunctionalInterface
    public interface Request {
        boolean send(String value) throws Exception;
    }

    /** Whatever no client sent; it is in no order. */
    private static final Sent UNKNOWN = new Sent("", Integer.MAX_VALUE, "no client sent it", false);

    private SentValues(Case c) {
        this.c = c;
    }

    /** None yet. */
    public static SentValues of(Case c) {
        return new SentValues(c);
    }

    /**
     * Sends a value that no client sent before, such as {@code c2-17}. Anything but {@code true} leaves open whether
     * it arrives. Each client waits for its answer before it sends the next one.
     */
    public void send(ServiceNode node, Request request) throws Exception {
        String client = clientName();
        int number = numbers.merge(client, 1, Integer::sum);
        String value = client + "-" + number;
        String asked = "sent %s to %s at %d ms -> ".formatted(value, node.name(), c.elapsedMs());
        note(value, new Sent(client, number, asked + "no answer", false));
        try {
            boolean acknowledged = request.send(value);
            String told = asked + (acknowledged ? "acknowledged" : "not acknowledged");
            note(value, new Sent(client, number, told, acknowledged));
            c.trail().exchange(told);
        } catch (Exception e) {
            note(value, new Sent(client, number, asked + Causes.told(e), false));
            c.trail().failed(RequestOutcome.of(e), asked + Causes.told(e));
            ServiceClients.requestFailed(e);
            throw e;
        }
    }

    /** Threads may share a name or have none, and only the values of one thread have an order. */
    private synchronized String clientName() {
        Thread thread = Thread.currentThread();
        if (!clientNames.containsKey(thread)) {
            String name = thread.getName().replaceAll("[^a-zA-Z0-9]", "");
            boolean ambiguous = name.isEmpty() || clientNames.containsValue(name);
            clientNames.put(thread, ambiguous ? name + "t" + thread.threadId() : name);
        }
        return clientNames.get(thread);
    }

    private synchronized void note(String value, Sent sent) {
        all.put(value, sent);
    }

    private synchronized Map<String, Sent> soFar() {
        return new LinkedHashMap<>(all);
    }

    /** Each acknowledged value is there, and none that nobody sent. */
    public Matcher<Collection<String>> areAllThere() {
        return new Promise("each acknowledged value, and no other than were sent", there -> {
            List<String> wrong = new ArrayList<>();
            Map<String, Sent> sent = soFar();
            Set<String> found = new LinkedHashSet<>(there);
            sent.forEach((value, it) -> {
                if (it.acknowledged() && !found.contains(value)) wrong.add(value + " is missing: " + it.told());
            });
            found.stream()
                    .filter(value -> !sent.containsKey(value))
                    .forEach(value -> wrong.add(value + " is there, and no client sent it"));
            return wrong;
        });
    }

    /**
     * No value comes twice, and none after a later one of its client. A value that was not acknowledged may be applied
     * late, and so come anywhere after those that were acknowledged before it.
     */
    public Matcher<Collection<String>> comeOnceAndInOrder() {
        return new Promise("each value once, those of a client in its order", there -> {
            List<String> wrong = new ArrayList<>();
            Map<String, Sent> sent = soFar();
            Map<String, Integer> latest = new HashMap<>();
            Set<String> seen = new HashSet<>();
            for (String value : there) {
                Sent it = sent.getOrDefault(value, UNKNOWN);
                int before = latest.getOrDefault(it.client(), 0);
                if (!seen.add(value)) wrong.add(value + " comes twice: " + it.told());
                else if (it.acknowledged() && it.number() < before)
                    wrong.add(value + " comes after number " + before + ": " + it.told());
                latest.merge(it.client(), it.number(), Math::max);
            }
            return wrong;
        });
    }

    /** A promise about the values that were found. */
    private final class Promise extends TypeSafeDiagnosingMatcher<Collection<String>> implements FailureKind.Declared {
        private final String text;
        /** Names what breaks the promise, a line each. */
        private final Function<Collection<String>, List<String>> wrong;

        Promise(String text, Function<Collection<String>, List<String>> wrong) {
            this.text = text;
            this.wrong = wrong;
        }

        @Override
        protected boolean matchesSafely(Collection<String> there, Description mismatch) {
            List<String> found = wrong.apply(there);
            mismatch.appendText(there.size() + " values found, " + found.size() + " wrong or missing:");
            found.stream().limit(SHOWN).forEach(line -> mismatch.appendText("\n  " + line));
            if (found.size() > SHOWN) mismatch.appendText("\n  and the last: " + found.getLast());
            if (found.isEmpty()) evidenceFor(there).supportsMatch();
            return found.isEmpty();
        }

        @Override
        public void describeTo(Description d) {
            d.appendText(text);
        }

        @Override
        public FailureKind failureKind() {
            return FailureKind.SAFETY;
        }

        private Evidence evidenceFor(Collection<String> found) {
            Map<String, Sent> sent = soFar();
            long acknowledged =
                    sent.values().stream().filter(Sent::acknowledged).count();
            boolean anyFound = found.stream().anyMatch(sent::containsKey);
            return Evidence.ofFinalRead(sent.size(), acknowledged, anyFound);
        }
    }
}
