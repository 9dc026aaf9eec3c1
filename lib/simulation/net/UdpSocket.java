package simulation.net;

import java.util.ArrayDeque;
import java.util.Deque;
import simulation.io.Events;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;

/** A UDP socket. Sending never waits, and a full receive buffer drops datagrams. */
public final class UdpSocket extends InetSocket {
    public static final int MAX_V6_BYTES = 65_527;
    private static final int MAX_V4_BYTES = 65_507;
    private static final int DEFAULT_BUFFER_BYTES = 212_992;
    /** Linux charges about so much of the buffer for each datagram, beside its data. */
    private static final int OVERHEAD_BYTES = 768;

    private final Deque<Datagram> received = new ArrayDeque<>();
    private int usedBytes;
    private Endpoint remote;
    private Route route;

    public UdpSocket(Owner owner, boolean v6) {
        super(owner, v6);
    }

    /** Any address will do, since programs connect to an outside one only to learn their own. */
    public void connect(Endpoint destination) {
        ensurePort();
        Flow flow = flowToAny(destination);
        occupy(flow.source());
        remote = flow.destination();
    }

    @Override
    public void disconnect() {
        remote = null;
        restoreRequestedBinding();
    }

    /**
     * Sends a datagram.
     *
     * @param destination null for the connected peer
     * @param source null for the usual address
     */
    public void send(byte[] data, Endpoint destination, IpAddress source) {
        ensurePort();
        if (destination == null && remote == null) throw new ErrnoException(Errno.EDESTADDRREQ);
        if (destination != null && destination.port() == 0) throw new ErrnoException(Errno.EINVAL);
        Flow flow = flowTo(destination == null ? remote : destination);
        if (source != null && !source.isAny()) flow = withSource(flow, source);
        IpAddress address = flow.destination().address();
        if (data.length > (address.isV4() ? MAX_V4_BYTES : MAX_V6_BYTES)) throw new ErrnoException(Errno.EMSGSIZE);
        throwPendingError();
        if (isOutputShut()) throw new ErrnoException(Errno.EPIPE);
        Host target = hostAt(address);
        boolean isReply =
                local().port() < PortTable.FIRST_EPHEMERAL && flow.destination().port() >= PortTable.FIRST_EPHEMERAL;
        route = new Route(flow, owner(), target.ownerOf(target.udpReceiver(flow)), isReply);
        network().router().send(new Datagram(route, data));
    }

    private Flow withSource(Flow flow, IpAddress source) {
        Host host = owner().host();
        IpAddress to = flow.destination().address();
        if (!host.has(source) || source.isV4() != to.isV4() || (source.isLoopback() && !host.has(to)))
            throw new ErrnoException(Errno.EINVAL);
        return new Flow(new Endpoint(source, local().port()), flow.destination());
    }

    /** The next datagram, or null. */
    public Datagram peek() {
        throwPendingError();
        return received.peek();
    }

    public void consume() {
        route = received.element().route().reversed();
        usedBytes -= received.remove().data().length + OVERHEAD_BYTES;
    }

    void receive(Datagram datagram) {
        if (usedBytes > receiveBufferBytes()) return;
        usedBytes += datagram.data().length + OVERHEAD_BYTES;
        received.add(datagram);
        signal(Events.READABLE);
    }

    void refused() {
        if (remote == null) return;
        setError(Errno.ECONNREFUSED);
        signal(Events.ERR);
    }

    @Override
    public TcpState state() {
        return remote == null ? TcpState.CLOSED : TcpState.ESTABLISHED;
    }

    @Override
    public Endpoint remote() {
        return remote;
    }

    @Override
    public Route route() {
        return route;
    }

    @Override
    public int readiness() {
        return errorAndShutdownReadiness() | Events.WRITABLE | (received.isEmpty() ? 0 : Events.READABLE);
    }

    @Override
    public int available() {
        return received.isEmpty() ? 0 : received.peek().data().length;
    }

    @Override
    public int unacknowledged() {
        return 0;
    }

    @Override
    public int sendBufferBytes() {
        return getOr(Setting.SEND_BUFFER_BYTES, DEFAULT_BUFFER_BYTES);
    }

    @Override
    public int receiveBufferBytes() {
        return getOr(Setting.RECEIVE_BUFFER_BYTES, DEFAULT_BUFFER_BYTES);
    }

    /** As on Linux, this wakes the readers of an unconnected socket although it fails. */
    @Override
    public void shutdown(boolean input, boolean output) {
        shut(input, output);
        if (remote == null) throw new ErrnoException(Errno.ENOTCONN);
    }

    @Override
    public void close() {
        releasePort();
    }

    @Override
    PortTable<UdpSocket> ports() {
        return owner().host().udp();
    }

    @Override
    void setListed(boolean listed) {
        if (listed) ports().add(this);
        else ports().remove(this);
    }
}
