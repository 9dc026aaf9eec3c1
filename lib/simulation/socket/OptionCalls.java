package simulation.socket;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Memory;
import simulation.net.Setting;

/** The calls getsockopt and setsockopt. */
final class OptionCalls {
    /** Linux has no option of a higher number at the supported levels. */
    private static final int MAX_OPTION_NUMBER = 127;
    /** The default of net.core.rmem_max and wmem_max. */
    private static final int MAX_BUFFER_BYTES = 212_992;

    private static final int MIN_SEND_BUFFER_BYTES = 4608;
    private static final int MIN_RECEIVE_BUFFER_BYTES = 2304;
    private static final int TCP_INFO_BYTES = 232;
    private static final int ALGORITHM_NAME_BYTES = 16;
    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final long NANOS_PER_MICRO = 1000;
    private static final int NOBODY = -1;

    private OptionCalls() {}

    static void get(Call call, SocketFile file) {
        boolean v4 = file.kind().family() == SocketAddresses.AF_INET;
        Option option = optionOf(call, file, v4 ? Errno.EOPNOTSUPP : Errno.ENOPROTOOPT);
        int capacity = call.memory().readInt(call.argument(4));
        if (capacity < 0) throw new ErrnoException(Errno.EINVAL);
        byte[] value = encode(option, file.option(option)).array();
        int length = Math.min(capacity, value.length);
        call.memory().write(call.argument(3), value, 0, length);
        call.memory().writeInt(call.argument(4), length);
    }

    private static ByteBuffer encode(Option option, long value) {
        return switch (option.form()) {
            case TIME -> {
                long micros = value / NANOS_PER_MICRO;
                yield Memory.struct(2 * Long.BYTES)
                        .putLong(micros / MICROS_PER_SECOND)
                        .putLong(micros % MICROS_PER_SECOND);
            }
            case LINGER -> value == Setting.OFF ? ints(0, 0) : ints(1, (int) value);
            case CREDENTIALS -> ints(0, NOBODY, NOBODY);
            case STATISTICS -> Memory.struct(TCP_INFO_BYTES).put((byte) value);
            case ALGORITHM -> Memory.struct(ALGORITHM_NAME_BYTES).put("reno".getBytes(StandardCharsets.US_ASCII));
            default -> ints((int) value);
        };
    }

    private static ByteBuffer ints(int... values) {
        ByteBuffer struct = Memory.struct(values.length * Integer.BYTES);
        for (int value : values) struct.putInt(value);
        return struct;
    }

    static void set(Call call, SocketFile file) {
        Option option = optionOf(call, file, Errno.ENOPROTOOPT);
        long value = switch (option.form()) {
            case FLAG -> number(call) == 0 ? 0 : 1;
            case NUMBER -> adjusted(option, number(call));
            case TIME -> nanos(argument(call, 2 * Long.BYTES));
            case LINGER -> {
                ByteBuffer linger = argument(call, 2 * Integer.BYTES);
                yield linger.getInt() == 0 ? Setting.OFF : Integer.toUnsignedLong(linger.getInt());
            }
            case ALGORITHM -> 0;
            case PRIVILEGED -> throw new ErrnoException(Errno.EPERM);
            default -> throw new ErrnoException(Errno.ENOPROTOOPT);
        };
        if (value != 0 && option.isIgnored()) call.noteAbsent("the effect of " + option);
        file.setOption(option, value);
    }

    private static ByteBuffer argument(Call call, int length) {
        if (call.intArgument(4) < length) throw new ErrnoException(Errno.EINVAL);
        return call.memory().read(call.argument(3), length);
    }

    /** The options of IPv4 also take a single byte. */
    private static int number(Call call) {
        boolean isByte = call.intArgument(1) == Option.Level.IP && call.intArgument(4) < Integer.BYTES;
        return isByte
                ? Byte.toUnsignedInt(argument(call, 1).get())
                : argument(call, Integer.BYTES).getInt();
    }

    /** Zero means no timeout, and a negative time one that ends at once. */
    private static long nanos(ByteBuffer timeval) {
        long seconds = timeval.getLong();
        long micros = timeval.getLong();
        if (micros < 0 || micros >= MICROS_PER_SECOND) throw new ErrnoException(Errno.EDOM);
        if (seconds < 0) return 1;
        return seconds > Integer.MAX_VALUE ? 0 : (seconds * MICROS_PER_SECOND + micros) * NANOS_PER_MICRO;
    }

    private static long adjusted(Option option, int value) {
        return switch (option) {
            case SO_SNDBUF -> bufferBytes(value, MIN_SEND_BUFFER_BYTES);
            case SO_RCVBUF -> bufferBytes(value, MIN_RECEIVE_BUFFER_BYTES);
            case SO_RCVLOWAT -> value < 0 ? Integer.MAX_VALUE : Math.max(value, 1);
            case TCP_KEEPIDLE, TCP_KEEPINTVL -> within(value, 1, Short.MAX_VALUE);
            case TCP_KEEPCNT, TCP_SYNCNT -> within(value, 1, Byte.MAX_VALUE);
            case TCP_USER_TIMEOUT -> within(value, 0, Integer.MAX_VALUE);
            default -> value;
        };
    }

    /** Linux doubles the size, for its bookkeeping. */
    private static long bufferBytes(int wanted, int least) {
        return Math.max(least, 2 * Math.min(Integer.toUnsignedLong(wanted), MAX_BUFFER_BYTES));
    }

    private static int within(int value, int least, int most) {
        if (value < least || value > most) throw new ErrnoException(Errno.EINVAL);
        return value;
    }

    private static Option optionOf(Call call, SocketFile file, int errnoOfWrongLevel) {
        int level = call.intArgument(1);
        int number = call.intArgument(2);
        if (!hasLevel(file, level)) throw new ErrnoException(errnoOfWrongLevel);
        if (number <= 0 || number > MAX_OPTION_NUMBER) throw new ErrnoException(Errno.ENOPROTOOPT);
        Option option = Option.find(level, number)
                .orElseThrow(() -> absent(call, "the socket option " + number + " of level " + level));
        if (option.form() == Option.Form.REFUSED) throw new UnsupportedFeature("the socket option " + option);
        if (option.form() == Option.Form.ABSENT) throw absent(call, option.name());
        return option;
    }

    private static ErrnoException absent(Call call, String option) {
        call.noteAbsent(option);
        return new ErrnoException(Errno.ENOPROTOOPT);
    }

    private static boolean hasLevel(SocketFile file, int level) {
        return switch (level) {
            case Option.Level.SOCKET -> true;
            case Option.Level.IP -> file instanceof InetFile<?>;
            case Option.Level.IPV6 -> file.kind().family() == SocketAddresses.AF_INET6;
            default -> level == file.kind().protocol();
        };
    }
}
