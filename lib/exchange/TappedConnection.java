package exchange;

import exchange.protocol.Conversation;
import exchange.protocol.Dependency;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntSupplier;
import kit.Unchecked;
import links.wire.ProxyErrors;

/** Carries one connection of a caller, reports each exchange, and applies the fault of a trap that catches it. */
final class TappedConnection {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int LONGEST_GAP_IN_MESSAGE_MS = 1000;

    private final Socket client;
    private final Socket server;
    private final Function<String, Optional<Trap>> begins;
    private final Conversation conversation;
    private final AtomicReference<Trap> awaitingAnswer = new AtomicReference<>();
    private volatile Optional<Trap> lastTrap = Optional.empty();
    private final IntSupplier recording;
    /** The recording in which the connection was opened, or had its last exchange. */
    private int lastRecording;

    private String lastLabel = "connection";
    private volatile boolean fromEarlierRun;

    /**
     * Carries nothing before {@link #carry}.
     *
     * @param recording the number of the current recording
     * @param begins is given the label of each exchange before its request is passed on
     */
    TappedConnection(
            Socket client,
            Socket server,
            Dependency dependency,
            IntSupplier recording,
            Function<String, Optional<Trap>> begins) {
        this.recording = recording;
        lastRecording = recording.getAsInt();
        this.client = client;
        this.server = server;
        this.begins = begins;
        conversation = new Conversation(
                (InetSocketAddress) server.getRemoteSocketAddress(), client.getLocalPort(), dependency);
    }

    void runBegins() {
        fromEarlierRun = true;
    }

    void recordingBegins() {
        conversation.recordingBegins(fromEarlierRun);
    }

    boolean isOpenAndOpaque() {
        return !client.isClosed() && conversation.isOpaque();
    }

    void carry() throws IOException {
        Thread answers = Thread.ofPlatform()
                .daemon()
                .name(Thread.currentThread().getName())
                .start(() -> {
                    try {
                        ProxyErrors.guard(this::carryAnswers);
                    } finally {
                        Unchecked.quietly(client::close);
                    }
                });
        try {
            if (!carryRequests()) return;
        } finally {
            lastTrap.ifPresent(Trap::releaseAnswer);
        }
        server.shutdownOutput(); // a client may end its side, and still wait for the answer
        Unchecked.await(answers::join);
    }

    /** Returns false if a fault ends the connection. */
    private boolean carryRequests() throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        while (true) {
            client.setSoTimeout(conversation.holdsBytes() ? LONGEST_GAP_IN_MESSAGE_MS : 0);
            try {
                int length = client.getInputStream().read(buffer);
                if (length < 0) return !conversation.holdsBytes() || pass(conversation.flush());
                if (!pass(conversation.requested(Arrays.copyOf(buffer, length)))) return false;
            } catch (SocketTimeoutException e) {
                if (!pass(conversation.flush())) return false;
            }
        }
    }

    private boolean pass(Conversation.Request request) throws IOException {
        lastTrap.ifPresent(Trap::releaseAnswer);
        Optional<Trap> trap = request.label().isEmpty() ? Optional.empty() : begin(request.label());
        if (trap.isPresent()) {
            if (!trap.get().fault.deliversRequest() && trap.get().fire()) return false;
            awaitAnswer(trap.get());
        }
        byte[] bytes = new byte[request.bytes().remaining()];
        request.bytes().get(bytes);
        server.getOutputStream().write(bytes);
        return true;
    }

    private synchronized Optional<Trap> begin(String label) {
        lastRecording = recording.getAsInt();
        lastLabel = label;
        return begins.apply(label);
    }

    private void awaitAnswer(Trap trap) {
        lastTrap = Optional.of(trap);
        awaitingAnswer.set(trap);
    }

    /** Returns null if no trap waits. The answer to a request from before the recording is an exchange of its own. */
    private synchronized Trap trapOfAnswer() {
        if (lastRecording != recording.getAsInt()) {
            lastRecording = recording.getAsInt();
            String request = fromEarlierRun && conversation.isOpaque() ? "request" : lastLabel;
            begins.apply(Exchange.EARLIER + request)
                    .filter(trap -> trap.fault.deliversRequest())
                    .ifPresent(this::awaitAnswer);
        }
        return awaitingAnswer.getAndSet(null);
    }

    private void carryAnswers() throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        InputStream in = server.getInputStream();
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            byte[] answer = conversation.answered(Arrays.copyOf(buffer, length));
            Trap trap = conversation.isInterim(answer) ? null : trapOfAnswer();
            if (trap != null && trap.fire()) {
                if (trap.fault != ExchangeFault.ANSWER_LATE) return;
                trap.holdAnswer();
            }
            client.getOutputStream().write(answer);
        }
    }
}
