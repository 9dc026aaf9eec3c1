package simulation.socket;

import java.util.EnumMap;
import java.util.Map;
import simulation.io.Buffers;
import simulation.io.VirtualFile;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;

/** An open simulated socket. Names are the bytes of a {@code struct sockaddr}. */
abstract class SocketFile extends VirtualFile {
    static final int SOCK_STREAM = 1;
    static final int SOCK_DGRAM = 2;
    static final int SOCK_RAW = 3;

    /** The arguments of socket(2). */
    record Kind(int family, int type, int protocol) {}

    private final Kind kind;
    final Map<Option, Long> options = new EnumMap<>(Option.class);

    SocketFile(Kind kind) {
        this.kind = kind;
    }

    abstract void bind(byte[] name);

    /** Answers or blocks the call. */
    abstract void connect(Call call, byte[] name);

    abstract byte[] localName();

    abstract byte[] peerName();

    /** Returns the count, or -EAGAIN. */
    abstract long send(Message message);

    /** Returns the count, or -EAGAIN. */
    abstract long receive(Message message);

    void shutdown(int how) {
        throw new ErrnoException(Errno.EOPNOTSUPP);
    }

    Kind kind() {
        return kind;
    }

    boolean isStream() {
        return kind.type == SOCK_STREAM;
    }

    boolean blocks(Message message) {
        return !isNonBlocking() && !message.has(Message.MSG_DONTWAIT);
    }

    long option(Option option) {
        return switch (option) {
            case SO_DOMAIN -> kind.family;
            case SO_TYPE -> kind.type;
            case SO_PROTOCOL -> kind.protocol;
            default -> options.getOrDefault(option, option.initial());
        };
    }

    void setOption(Option option, long value) {
        options.put(option, value);
    }

    void inheritOptions(SocketFile listener) {
        options.putAll(listener.options);
    }

    @Override
    public long read(Call call, Buffers into) {
        return into.remaining() == 0 ? 0 : receive(new Message(into, 0));
    }

    @Override
    public long write(Call call, Buffers from) {
        return send(new Message(from, 0));
    }

    @Override
    public boolean raisesSigpipe() {
        return isStream();
    }

    @Override
    public long readTimeout() {
        return option(Option.SO_RCVTIMEO);
    }

    @Override
    public long writeTimeout() {
        return option(Option.SO_SNDTIMEO);
    }
}
