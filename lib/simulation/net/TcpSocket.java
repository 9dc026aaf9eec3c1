package simulation.net;

import java.util.function.Function;
import java.util.function.Predicate;
import simulation.io.Events;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;

/** A TCP socket as its program sees it. The protocol is in {@link TcpConnection}. */
public final class TcpSocket extends InetSocket {
    /** The size to which Linux tunes the buffer on a fast link. */
    private static final int DEFAULT_SEND_BUFFER_BYTES = 2_626_560;

    private static final int INITIAL_RECEIVE_BUFFER_BYTES = 128 << 10;
    private static final int MAX_RECEIVE_BUFFER_BYTES = 4 << 20;

    /** The backlog in which this socket was created, or null. */
    private final Backlog origin;

    private Backlog backlog;
    private TcpConnection connection;
    private boolean connectReported;
    private boolean portChosenByConnect;
    private boolean writerWaits;
    private boolean closed;
    private int tunedReceiveBufferBytes = INITIAL_RECEIVE_BUFFER_BYTES;

    public TcpSocket(Owner owner, boolean v6) {
        super(owner, v6);
        origin = null;
    }

    private TcpSocket(TcpSocket listener) {
        super(listener);
        origin = listener.backlog;
        connectReported = true;
    }

    public void listen(int limit) {
        if (connection != null) throw new ErrnoException(Errno.EINVAL);
        if (backlog == null) {
            ensurePort();
            ports().requireNoConflict(this, local());
            backlog = new Backlog(this);
            table().addListener(this);
        }
        backlog.setLimit(limit);
    }

    /** Handles a SYN. With a full backlog it is dropped, and the peer repeats it. */
    void requested(Segment syn) {
        if (backlog.isFull()) return;
        var child = new TcpSocket(this);
        Flow flow = syn.route().flow().reversed();
        child.occupy(flow.source());
        backlog.begin(child);
        child.connection =
                new TcpConnection(child, new Route(flow, owner(), syn.route().sender(), true));
        table().add(child.connection);
        child.connection.answer(syn);
    }

    public boolean canAccept() {
        if (backlog == null) throw new ErrnoException(Errno.EINVAL);
        return backlog.hasReady();
    }

    /** Returns null if no connection is ready. */
    public TcpSocket accept() {
        return canAccept() ? backlog.poll() : null;
    }

    /** Starts to connect. Returns false if an earlier attempt still awaits {@link #finishConnect}. */
    public boolean connect(Endpoint destination) {
        if (connectReported || backlog != null) throw new ErrnoException(Errno.EISCONN);
        if (connection != null) return false;
        Flow flow = hasPort() ? flowTo(destination) : withEphemeralPort(flowTo(destination));
        if (!table().isFree(flow)) throw new ErrnoException(Errno.EADDRNOTAVAIL);
        portChosenByConnect = !hasPort();
        occupy(flow.source());
        setError(0);
        connection = new TcpConnection(this, routeToListener(flow));
        table().add(connection);
        connection.sender().sendSyn();
        return true;
    }

    /** Connections to different destinations may share a port. */
    private Flow withEphemeralPort(Flow flow) {
        Function<Integer, Flow> from =
                port -> new Flow(new Endpoint(flow.source().address(), port), flow.destination());
        Predicate<Integer> isUsable = port -> port != flow.destination().port()
                && ports().on(port).stream().allMatch(other -> other.portChosenByConnect)
                && table().isFree(from.apply(port));
        return from.apply(ports().ephemeralPort(isUsable, Errno.EADDRNOTAVAIL));
    }

    /** Returns null if the destination's host is gone. */
    Route routeToListener(Flow flow) {
        Host target = hostAt(flow.destination().address());
        return target == null
                ? null
                : new Route(flow, owner(), target.ownerOf(target.tcp().listenerFor(flow)), false);
    }

    /** Returns false during the handshake, and throws the error of a failed one. */
    public boolean finishConnect() {
        if (state().isConnecting()) return false;
        if (state().isOver()) {
            int errno = takeError();
            disconnect();
            throw new ErrnoException(errno == 0 ? Errno.ECONNABORTED : errno);
        }
        connectReported = true;
        return true;
    }

    /** The number of bytes that {@link #send} takes now. Throws if it will never take any. */
    public int sendSpace() {
        throwPendingError();
        if (connection == null || isOutputShut()) throw new ErrnoException(Errno.EPIPE);
        return state().isConnecting() ? 0 : Math.max(0, sendBufferBytes() - unacknowledged());
    }

    /** Takes at most {@link #sendSpace} bytes. */
    public void send(byte[] data) {
        connection.sender().write(data);
        writerWaits |= !isWritable();
    }

    /** Copies up to so many received bytes. Returns none at the end of the stream, and null if more may come. */
    public byte[] peek(int limit) {
        if (available() > 0) return connection.receiver().peek(Math.min(limit, available()));
        if (connection != null && connection.receiver().hasEnded()) return Segment.NO_DATA;
        throwPendingError();
        if (connection == null) throw new ErrnoException(Errno.ENOTCONN);
        return isInputShut() ? Segment.NO_DATA : null;
    }

    /** Removes received bytes. As on Linux, the buffer grows only for a program that reads. */
    public void consume(int count) {
        tunedReceiveBufferBytes = Math.min(MAX_RECEIVE_BUFFER_BYTES, tunedReceiveBufferBytes + count / 2);
        connection.consume(count);
    }

    @Override
    public void shutdown(boolean input, boolean output) {
        if (state().isOver()) throw new ErrnoException(Errno.ENOTCONN);
        if (backlog != null) {
            if (input) disconnect();
        } else if (state().isConnecting()) {
            disconnect();
        } else {
            connectReported = true;
            if (output) connection.finish();
            shut(input, output);
        }
    }

    @Override
    public void disconnect() {
        if (backlog != null) {
            table().removeListener(this);
            backlog.resetAll();
            backlog = null;
        }
        if (connection != null) connection.abort();
        connection = null;
        connectReported = false;
        restoreRequestedBinding();
        reopen();
        signal(Events.ALL);
    }

    /** Unread data or a linger time of zero reset the connection. Otherwise it lives on, and delivers its data. */
    @Override
    public void close() {
        closed = true;
        boolean resets = available() > 0 || get(Setting.LINGER_SECONDS) == 0;
        if (connection == null || state() == TcpState.CLOSED || state().isConnecting() || resets) {
            disconnect();
            releasePort();
        } else {
            shut(true, true);
            connection.orphan();
        }
    }

    /** Whether the socket is closed, and its peer has not acknowledged everything yet. */
    public boolean isLingering() {
        return closed && !state().isOver() && !connection.sender().isFinAcknowledged();
    }

    @Override
    public void set(Setting setting, long value) {
        boolean changes = get(setting) != value;
        super.set(setting, value);
        if (connection == null || !changes) return;
        switch (setting) {
            case KEEPALIVE, KEEPALIVE_IDLE_SECONDS -> connection.restartKeepalive();
            case SEND_BUFFER_BYTES -> spaceChanged();
            case RECEIVE_LOW_WATER_BYTES -> signal(Events.READABLE);
            default -> {}
        }
    }

    @Override
    public int readiness() {
        if (backlog != null) return backlog.hasReady() ? Events.READABLE : 0;
        int events = errorAndShutdownReadiness();
        if (state().isConnecting()) return events;
        if (state().isOver()) events |= Events.HUP;
        if (available() >= lowWaterBytes()) events |= Events.READABLE;
        return isOutputShut() || isWritable() ? events | Events.WRITABLE : events;
    }

    /** The number of received bytes from which the socket is readable. */
    public int lowWaterBytes() {
        return Math.clamp(get(Setting.RECEIVE_LOW_WATER_BYTES), 1, receiveBufferBytes() / 2);
    }

    /** Linux wakes writers once a third of the buffer is free. */
    private boolean isWritable() {
        return sendBufferBytes() - unacknowledged() >= unacknowledged() / 2;
    }

    void spaceChanged() {
        boolean waited = writerWaits;
        writerWaits = !isWritable();
        if (waited && !writerWaits) signal(Events.WRITABLE);
    }

    /** Returns false if the listener has no room for the connection yet. */
    boolean admit() {
        return origin == null || origin.admit(this);
    }

    void connectionEnded(int errno) {
        if (errno != 0) setError(errno);
        if (origin != null) origin.ended(this);
        if (closed) releasePort();
        else releaseEphemeralPort();
        shut(true, true);
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public TcpState state() {
        if (connection != null) return connection.state();
        return backlog == null ? TcpState.CLOSED : TcpState.LISTEN;
    }

    @Override
    public Endpoint remote() {
        return connection == null ? null : connection.route().flow().destination();
    }

    @Override
    public Route route() {
        return connection == null ? null : connection.route();
    }

    @Override
    public int available() {
        return connection == null ? 0 : connection.receiver().available();
    }

    @Override
    public int unacknowledged() {
        return connection == null ? 0 : connection.sender().queuedBytes();
    }

    @Override
    public int sendBufferBytes() {
        return getOr(Setting.SEND_BUFFER_BYTES, DEFAULT_SEND_BUFFER_BYTES);
    }

    @Override
    public int receiveBufferBytes() {
        return getOr(Setting.RECEIVE_BUFFER_BYTES, tunedReceiveBufferBytes);
    }

    TcpTable table() {
        return owner().host().tcp();
    }

    @Override
    PortTable<TcpSocket> ports() {
        return table().ports();
    }

    @Override
    void setListed(boolean listed) {
        if (listed) ports().add(this);
        else ports().remove(this);
    }
}
