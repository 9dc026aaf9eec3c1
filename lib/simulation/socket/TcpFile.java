package simulation.socket;

import java.time.Duration;
import java.util.Map;
import simulation.io.Descriptors;
import simulation.io.SavedFile;
import simulation.io.Transfer;
import simulation.kernel.Call;
import simulation.kernel.Clock;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Sys;
import simulation.kernel.Wait;
import simulation.net.SavedSocket;
import simulation.net.TcpSocket;

/** An open TCP socket. */
final class TcpFile extends InetFile<TcpSocket> {
    static final int IPPROTO_TCP = 6;

    TcpFile(TcpSocket socket, Placeholders placeholders) {
        super(socket, SOCK_STREAM, IPPROTO_TCP, placeholders);
    }

    static TcpFile of(SocketFile file) {
        if (file instanceof TcpFile tcp) return tcp;
        throw new ErrnoException(Errno.EOPNOTSUPP);
    }

    void accept(Call call, int flags) {
        Placeholders.requireValid(flags);
        Transfer.reading(this, attempt -> socket.canAccept() ? acceptNext(attempt, flags) : -Errno.EAGAIN)
                .start(call);
    }

    /** The connection stays in the backlog if the process has no descriptor left. */
    private long acceptNext(Call call, int flags) {
        int descriptor = placeholders.create(call, flags);
        var accepted = new TcpFile(socket.accept(), placeholders);
        accepted.inheritOptions(this);
        try {
            if (call.argument(1) != 0)
                SocketAddresses.write(
                        call.memory(), encode(accepted.socket.remote()), call.argument(1), call.argument(2));
        } catch (ErrnoException e) {
            call.inject(Sys.CLOSE, descriptor);
            accepted.closed();
            throw e;
        }
        placeholders.attach(call, descriptor, accepted, flags);
        return descriptor;
    }

    /** Lets the last close of a socket with SO_LINGER wait for the peer's acknowledgment. */
    void lingerAfter(Call close, Clock clock) {
        long seconds = option(Option.SO_LINGER);
        if (seconds > 0)
            close.onResult(_ ->
                    linger(close, clock.deadlineIn(Duration.ofSeconds(seconds).toNanos())));
    }

    private void linger(Call close, long deadline) {
        close.answer(0);
        if (!socket.isLingering()) return;
        close.block(Wait.of(() -> "the last acknowledgment of " + name())
                .on(writers())
                .until(deadline)
                .onWake(call -> linger(call, deadline))
                .onTimeout(call -> call.answer(0))
                .onInterrupt(call -> call.answer(0)));
    }

    @Override
    void connectTo(Call call, byte[] name) {
        int unfinished = socket.connect(decode(name)) ? Errno.EINPROGRESS : Errno.EALREADY;
        Transfer.writing(this, _ -> socket.finishConnect() ? 0 : -Errno.EAGAIN)
                .flags(Message.MSG_NOSIGNAL)
                .then((done, result) -> done.answer(result == -Errno.EAGAIN ? -unfinished : result))
                .start(call);
    }

    @Override
    long send(Message message) {
        if (message.has(Message.MSG_OOB)) throw new UnsupportedFeature("urgent TCP data (MSG_OOB)");
        if (message.has(Message.MSG_FASTOPEN)) return -Errno.EOPNOTSUPP;
        if (endsEarly(message)) return 0;
        int count = Math.min(socket.sendSpace(), message.buffers.remaining());
        if (count == 0)
            return message.buffers.remaining() == 0 && !socket.state().isConnecting() ? 0 : -Errno.EAGAIN;
        byte[] data = message.buffers.take(count);
        socket.send(data);
        return data.length;
    }

    @Override
    long receive(Message message) {
        if (message.has(Message.MSG_OOB)) return -Errno.EINVAL;
        if (socket.available() == 0 && endsEarly(message)) return 0;
        byte[] data = socket.peek(message.buffers.remaining());
        if (data == null || waitsForMore(message, data.length)) return -Errno.EAGAIN;
        if (data.length == 0) return 0;
        if (message.has(Message.MSG_TRUNC)) message.buffers.skip(data.length);
        else message.buffers.put(data);
        if (!message.has(Message.MSG_PEEK)) socket.consume(data.length);
        return data.length;
    }

    /** A call that has moved some bytes returns their count, and leaves an error to the next call. */
    private boolean endsEarly(Message message) {
        return message.buffers.position() > 0 && socket.state().isOver();
    }

    private boolean waitsForMore(Message message, int count) {
        if (!blocks(message) || socket.isInputShut() || count == message.buffers.remaining()) return false;
        return count < socket.lowWaterBytes() || (message.has(Message.MSG_PEEK) && message.has(Message.MSG_WAITALL));
    }

    @Override
    protected SavedFile save() {
        var saved = new SavedSocket(socket);
        Map<Option, Long> savedOptions = Map.copyOf(options);
        int family = kind().family();
        return thread -> {
            int descriptor = thread.emulate(Sys.SOCKET, family, SOCK_STREAM);
            var file = (TcpFile) Descriptors.virtual(thread.process(), descriptor);
            file.options.putAll(savedOptions);
            saved.restore(file.socket);
            return descriptor;
        };
    }
}
