package simulation.net;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import simulation.kernel.Errno;
import simulation.kernel.NotRestorable;

/** A TCP socket at a checkpoint. A connection whose other end is gone comes back as one that was reset. */
public final class SavedSocket {
    private final Map<Setting, Long> settings = new EnumMap<>(Setting.class);
    private final Optional<Endpoint> binding;
    private final boolean listens;
    private final boolean wasConnected;

    public SavedSocket(TcpSocket socket) {
        listens = socket.state() == TcpState.LISTEN;
        wasConnected = socket.remote() != null;
        if (listens ? socket.canAccept() : hasPeer(socket))
            throw new NotRestorable("a TCP connection of " + socket.local() + " is open at both ends");
        binding = Optional.of(socket.local()).filter(_ -> socket.hasPort() && !wasConnected);
        for (Setting setting : Setting.values()) settings.put(setting, socket.get(setting));
    }

    private static boolean hasPeer(TcpSocket socket) {
        return socket.owner().host().tcpSockets().stream()
                .filter(other -> !other.isClosed())
                .anyMatch(other ->
                        other.local().equals(socket.remote()) && socket.local().equals(other.remote()));
    }

    /** A listener gets the largest backlog. */
    public void restore(TcpSocket socket) {
        settings.forEach(socket::set);
        binding.ifPresent(socket::bind);
        if (listens) socket.listen(Integer.MAX_VALUE);
        if (!wasConnected) return;
        socket.setError(Errno.ECONNRESET);
        socket.shut(true, true);
    }
}
