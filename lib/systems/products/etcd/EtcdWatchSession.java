package systems.products.etcd;

import driver.kv.Change;
import driver.kv.Notification;
import driver.kv.Watch;
import driver.kv.WatchSession;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import systems.protobuf.Proto;

/** One watch stream on a connection of its own. It reads only when polled, so flow control holds the server back. */
final class EtcdWatchSession implements WatchSession {
    private static final int WINDOW_BYTES = 64 * 1024;
    /** The next message is requested only when one is read, and takes a moment to arrive. */
    private static final Duration NEXT_MESSAGE = Duration.ofMillis(1);

    private static final int REQUEST_CREATE = 1;
    private static final int REQUEST_PROGRESS = 3;
    private static final int CREATE_KEY = 1;
    private static final int CREATE_RANGE_END = 2;
    private static final int CREATE_START_REVISION = 3;
    private static final int CREATE_PROGRESS_NOTIFY = 4;
    private static final int CREATE_WATCH_ID = 7;
    private static final int WATCH_ID = 2;
    private static final int CREATED = 3;
    private static final int CANCELED = 4;
    private static final int COMPACT_REVISION = 5;
    private static final int CANCEL_REASON = 6;
    private static final int EVENTS = 11;
    private static final int EVENT_IS_DELETE = 1;
    private static final int EVENT_KV = 2;
    private static final int ALL_WATCHES = -1;

    private final EtcdChannel channel;
    private final BlockingClientCall<Proto, Proto> stream;
    private final List<Integer> ids = new ArrayList<>();
    private final List<Notification> received = new ArrayList<>();

    EtcdWatchSession(String address) {
        channel = EtcdChannel.withWindow(address, WINDOW_BYTES);
        stream = ClientCalls.blockingBidiStreamingCall(
                channel.channel(),
                EtcdChannel.method("Watch/Watch", MethodDescriptor.MethodType.BIDI_STREAMING),
                CallOptions.DEFAULT);
    }

    @Override
    public Set<Watch.Kind> kinds() {
        return Set.of(Watch.Kind.KEY, Watch.Kind.RECURSIVE);
    }

    @Override
    public boolean isResumable() {
        return true;
    }

    @Override
    public void add(Watch watch) throws IOException, InterruptedException, StatusException {
        var create = Proto.with()
                .text(CREATE_KEY, watch.key())
                .number(CREATE_START_REVISION, watch.revision())
                .flag(CREATE_PROGRESS_NOTIFY, true)
                .number(CREATE_WATCH_ID, watch.id());
        if (watch.kind() == Watch.Kind.RECURSIVE) create.text(CREATE_RANGE_END, watch.key() + (char) ('/' + 1));
        send(REQUEST_CREATE, create);
        while (!ids.contains(watch.id())) receive(stream.read());
    }

    @Override
    public void requestProgress() throws IOException, InterruptedException, StatusException {
        send(REQUEST_PROGRESS, Proto.with());
    }

    private void send(int field, Proto.Builder request) throws IOException, InterruptedException, StatusException {
        if (!stream.write(Proto.with().message(field, request).build())) throw new IOException("the stream has ended");
    }

    @Override
    public List<Notification> poll(int limit, Duration wait) throws IOException, InterruptedException, StatusException {
        try {
            while (received.size() < limit)
                receive(stream.read((received.isEmpty() ? wait : NEXT_MESSAGE).toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            // there are no more for now
        }
        List<Notification> taken = List.copyOf(received);
        received.clear();
        return taken;
    }

    private void receive(Proto response) throws IOException {
        if (response == null) throw new IOException("the stream has ended");
        int id = (int) response.number(WATCH_ID);
        List<Change> changes =
                response.messages(EVENTS).stream().map(EtcdWatchSession::change).toList();
        if (response.flag(COMPACT_REVISION))
            received.add(Notification.ofCompaction(id, response.number(COMPACT_REVISION)));
        else if (response.flag(CANCELED)) throw new IOException("watch canceled: " + response.text(CANCEL_REASON));
        else if (response.flag(CREATED)) ids.add(id);
        else if (!changes.isEmpty()) received.add(Notification.ofChanges(id, changes));
        else
            for (int watch : id == ALL_WATCHES ? ids : List.of(id))
                received.add(Notification.ofProgress(watch, EtcdClient.revision(response)));
    }

    private static Change change(Proto event) {
        Change put = EtcdClient.entry(event.message(EVENT_KV));
        return event.flag(EVENT_IS_DELETE) ? Change.delete(put.key()).at(put.revision()) : put;
    }

    @Override
    public void close() {
        channel.close();
    }
}
