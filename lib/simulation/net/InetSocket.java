package simulation.net;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntConsumer;
import simulation.io.Events;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;

/** The common part of TCP and UDP sockets. No method blocks, and failures are {@link ErrnoException}s. */
public abstract sealed class InetSocket permits TcpSocket, UdpSocket {
    private static final int NO_MATCH = -1;

    private final Owner owner;
    private final boolean v6;
    private final long[] settings;
    private IntConsumer observer = _ -> {};
    /** The argument of bind, to which a disconnected socket returns. */
    private Endpoint requested;

    private Endpoint local;
    private boolean hasPort;
    private int error;
    private boolean inputShut;
    private boolean outputShut;

    InetSocket(Owner owner, boolean v6) {
        this(owner, v6, Setting.defaults());
    }

    /** An accepted socket inherits the settings of its listener. */
    InetSocket(InetSocket listener) {
        this(listener.owner, listener.v6, listener.settings.clone());
    }

    private InetSocket(Owner owner, boolean v6, long[] settings) {
        this.owner = owner;
        this.v6 = v6;
        this.settings = settings;
        requested = new Endpoint(v6 ? IpAddress.ANY_V6 : IpAddress.ANY_V4, 0);
        local = requested;
    }

    /** Linux also describes UDP sockets by these states. */
    public abstract TcpState state();

    /** Returns null without a peer. */
    public abstract Endpoint remote();

    /** The route to its peer; for UDP, to that of the last datagram. Returns null if there is none. */
    public abstract Route route();

    /** The current {@link Events}. */
    public abstract int readiness();

    /** The number of bytes that the next read can return. */
    public abstract int available();

    /** The number of written bytes that the peer has not acknowledged. */
    public abstract int unacknowledged();

    public abstract int sendBufferBytes();

    public abstract int receiveBufferBytes();

    public abstract void disconnect();

    public abstract void shutdown(boolean input, boolean output);

    public abstract void close();

    abstract PortTable<?> ports();

    /** Adds this socket to its port table, or removes it. */
    abstract void setListed(boolean listed);

    public Owner owner() {
        return owner;
    }

    public boolean isV6() {
        return v6;
    }

    public Endpoint local() {
        return local;
    }

    public long get(Setting setting) {
        return settings[setting.ordinal()];
    }

    public void set(Setting setting, long value) {
        if (setting == Setting.V6_ONLY && hasPort) throw new ErrnoException(Errno.EINVAL);
        settings[setting.ordinal()] = value;
    }

    boolean has(Setting setting) {
        return get(setting) != 0;
    }

    int getOr(Setting setting, int fallback) {
        return has(setting) ? (int) get(setting) : fallback;
    }

    /** The observer gets the {@link Events} bits that an event concerns, also if they were set before. */
    public void observe(IntConsumer newObserver) {
        observer = newObserver;
    }

    void signal(int events) {
        observer.accept(events);
    }

    /** Returns and clears the pending error, which is 0 if there is none. */
    public int takeError() {
        int taken = error;
        error = 0;
        return taken;
    }

    void setError(int errno) {
        error = errno;
    }

    void throwPendingError() {
        if (error != 0) throw new ErrnoException(takeError());
    }

    public boolean isInputShut() {
        return inputShut;
    }

    public boolean isOutputShut() {
        return outputShut;
    }

    void shut(boolean input, boolean output) {
        inputShut |= input;
        outputShut |= output;
        signal(Events.ALL);
    }

    void reopen() {
        inputShut = false;
        outputShut = false;
    }

    int errorAndShutdownReadiness() {
        int events = error == 0 ? 0 : Events.ERR;
        if (inputShut) events |= Events.READABLE | Events.RDHUP;
        return inputShut && outputShut ? events | Events.HUP : events;
    }

    public void bind(Endpoint wanted) {
        IpAddress address = wanted.address();
        if (address.isV4() && has(Setting.V6_ONLY)) throw new ErrnoException(Errno.EINVAL);
        if (!address.isAny() && !owner.host().has(address) && !has(Setting.FREE_BIND))
            throw new ErrnoException(Errno.EADDRNOTAVAIL);
        if (hasPort) throw new ErrnoException(Errno.EINVAL);
        ports().requireNoConflict(this, wanted);
        if (!address.isV4() && !address.isAny()) set(Setting.V6_ONLY, 1);
        occupy(wanted.port() == 0 ? new Endpoint(address, ports().unusedPort()) : wanted);
        requested = wanted;
    }

    boolean hasPort() {
        return hasPort;
    }

    void ensurePort() {
        if (!hasPort) occupy(new Endpoint(local.address(), ports().unusedPort()));
    }

    /** A socket that has a port may change only its address. */
    void occupy(Endpoint endpoint) {
        local = endpoint;
        hasPort = true;
        setListed(true);
    }

    void releasePort() {
        hasPort = false;
        setListed(false);
    }

    void releaseEphemeralPort() {
        if (requested.port() == 0) releasePort();
    }

    void restoreRequestedBinding() {
        releaseEphemeralPort();
        local = requested;
    }

    /** As {@link #flowToAny}, but a host must have the address. */
    Flow flowTo(Endpoint destination) {
        Flow flow = flowToAny(destination);
        if (hostAt(flow.destination().address()) == null) throw new ErrnoException(Errno.ENETUNREACH);
        return flow;
    }

    /** The flow from the present port to a destination, with both addresses as packets carry them. */
    Flow flowToAny(Endpoint destination) {
        IpAddress from = local.address();
        IpAddress to = destination.address();
        if (to.isAny()) to = from.isV4() && !from.isAny() ? from : (from.isV4() ? from : to).loopback();
        if (to.isV4() && has(Setting.V6_ONLY)) throw new ErrnoException(Errno.ENETUNREACH);
        if (from.isV4() && !to.isV4()) throw new ErrnoException(Errno.EAFNOSUPPORT);
        if (from.isAny()) from = owner.host().sourceFor(to);
        if (from.isV4() != to.isV4() || !owner.host().has(from)) throw new ErrnoException(Errno.ENETUNREACH);
        if (from.isLoopback() && !owner.host().has(to)) throw new ErrnoException(Errno.EINVAL);
        return new Flow(new Endpoint(from, local.port()), new Endpoint(to, destination.port()));
    }

    Network network() {
        return owner.host().network();
    }

    Host hostAt(IpAddress address) {
        return network().hostAt(owner.host(), address);
    }

    boolean conflictsWith(InetSocket other, IpAddress wanted) {
        if (!covers(wanted, other.local.address()) && !other.covers(other.local.address(), wanted)) return false;
        if (has(Setting.REUSE_PORT) && other.has(Setting.REUSE_PORT)) return false;
        return !has(Setting.REUSE_ADDRESS) || !other.has(Setting.REUSE_ADDRESS) || other.state() == TcpState.LISTEN;
    }

    private boolean covers(IpAddress bound, IpAddress address) {
        if (!bound.isAny()) return bound.equals(address);
        return address.isV4() ? !has(Setting.V6_ONLY) : !bound.isV4();
    }

    /** The most specific receiver of a flow, or null. Sockets with SO_REUSEPORT share flows; else the latest wins. */
    static <S extends InetSocket> S bestMatch(Collection<S> sockets, Flow flow) {
        List<S> best = new ArrayList<>();
        int bestScore = 0;
        for (S socket : sockets) {
            int score = socket.specificity(flow);
            if (score < bestScore) continue;
            if (score > bestScore || !socket.has(Setting.REUSE_PORT)) best.clear();
            bestScore = score;
            best.add(socket);
        }
        return best.isEmpty() ? null : best.get(flow.source().port() % best.size());
    }

    int specificity(Flow flow) {
        Endpoint destination = flow.destination();
        if (local.port() != destination.port() || !covers(local.address(), destination.address())) return NO_MATCH;
        if (remote() != null) return remote().equals(flow.source()) ? Integer.MAX_VALUE : NO_MATCH;
        return (local.address().isAny() ? 0 : 2) + (v6 ? 0 : 1);
    }
}
