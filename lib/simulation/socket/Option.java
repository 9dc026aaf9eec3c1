package simulation.socket;

import java.util.Optional;
import simulation.net.Setting;

/** The table of socket options. One without a {@link Setting} is stored, and has no effect on the network. */
enum Option {
    SO_DEBUG(Level.SOCKET, 1, Form.FLAG, 0),
    SO_REUSEADDR(Level.SOCKET, 2, Form.FLAG, Setting.REUSE_ADDRESS),
    SO_TYPE(Level.SOCKET, 3, Form.READ_ONLY, 0),
    SO_ERROR(Level.SOCKET, 4, Form.READ_ONLY, 0),
    SO_DONTROUTE(Level.SOCKET, 5, Form.FLAG, 0),
    SO_BROADCAST(Level.SOCKET, 6, Form.FLAG, 0),
    SO_SNDBUF(Level.SOCKET, 7, Form.NUMBER, Setting.SEND_BUFFER_BYTES),
    SO_RCVBUF(Level.SOCKET, 8, Form.NUMBER, Setting.RECEIVE_BUFFER_BYTES),
    SO_KEEPALIVE(Level.SOCKET, 9, Form.FLAG, Setting.KEEPALIVE),
    SO_OOBINLINE(Level.SOCKET, 10, Form.FLAG, 0),
    SO_PRIORITY(Level.SOCKET, 12, Form.NUMBER, 0),
    SO_LINGER(Level.SOCKET, 13, Form.LINGER, Setting.LINGER_SECONDS),
    SO_REUSEPORT(Level.SOCKET, 15, Form.FLAG, Setting.REUSE_PORT),
    SO_PASSCRED(Level.SOCKET, 16, Form.FLAG, 0),
    SO_PEERCRED(Level.SOCKET, 17, Form.CREDENTIALS, 0),
    SO_RCVLOWAT(Level.SOCKET, 18, Form.NUMBER, Setting.RECEIVE_LOW_WATER_BYTES),
    SO_SNDLOWAT(Level.SOCKET, 19, Form.READ_ONLY, 1),
    SO_RCVTIMEO(Level.SOCKET, 20, Form.TIME, 0),
    SO_SNDTIMEO(Level.SOCKET, 21, Form.TIME, 0),
    SO_BINDTODEVICE(Level.SOCKET, 25, Form.REFUSED, 0),
    SO_ACCEPTCONN(Level.SOCKET, 30, Form.READ_ONLY, 0),
    SO_PEERSEC(Level.SOCKET, 31, Form.ABSENT, 0),
    SO_SNDBUFFORCE(Level.SOCKET, 32, Form.PRIVILEGED, 0),
    SO_RCVBUFFORCE(Level.SOCKET, 33, Form.PRIVILEGED, 0),
    SO_TIMESTAMPNS(Level.SOCKET, 35, Form.ABSENT, 0),
    SO_MARK(Level.SOCKET, 36, Form.PRIVILEGED, 0),
    SO_TIMESTAMPING(Level.SOCKET, 37, Form.ABSENT, 0),
    SO_PROTOCOL(Level.SOCKET, 38, Form.READ_ONLY, 0),
    SO_DOMAIN(Level.SOCKET, 39, Form.READ_ONLY, 0),
    SO_BUSY_POLL(Level.SOCKET, 46, Form.NUMBER, 0),
    SO_INCOMING_CPU(Level.SOCKET, 49, Form.NUMBER, 0),
    SO_INCOMING_NAPI_ID(Level.SOCKET, 56, Form.READ_ONLY, 0),
    SO_ZEROCOPY(Level.SOCKET, 60, Form.ABSENT, 0),

    IP_TOS(Level.IP, 1, Form.NUMBER, 0),
    IP_TTL(Level.IP, 2, Form.NUMBER, 64),
    IP_PKTINFO(Level.IP, 8, Form.FLAG, 0),
    IP_MTU_DISCOVER(Level.IP, 10, Form.NUMBER, 1),
    IP_RECVERR(Level.IP, 11, Form.FLAG, 0),
    IP_RECVTTL(Level.IP, 12, Form.FLAG, 0),
    IP_RECVTOS(Level.IP, 13, Form.FLAG, 0),
    IP_MTU(Level.IP, 14, Form.READ_ONLY, 1500),
    IP_FREEBIND(Level.IP, 15, Form.FLAG, Setting.FREE_BIND),
    IP_TRANSPARENT(Level.IP, 19, Form.PRIVILEGED, 0),
    IP_BIND_ADDRESS_NO_PORT(Level.IP, 24, Form.FLAG, 0),
    IP_MULTICAST_IF(Level.IP, 32, Form.NUMBER, 0),
    IP_MULTICAST_TTL(Level.IP, 33, Form.NUMBER, 1),
    IP_MULTICAST_LOOP(Level.IP, 34, Form.FLAG, 1),
    IP_ADD_MEMBERSHIP(Level.IP, 35, Form.REFUSED, 0),
    MCAST_JOIN_GROUP(Level.IP, 42, Form.REFUSED, 0),
    IP_MULTICAST_ALL(Level.IP, 49, Form.FLAG, 1),

    IPV6_UNICAST_HOPS(Level.IPV6, 16, Form.NUMBER, 64),
    IPV6_MULTICAST_IF(Level.IPV6, 17, Form.NUMBER, 0),
    IPV6_MULTICAST_HOPS(Level.IPV6, 18, Form.NUMBER, 1),
    IPV6_MULTICAST_LOOP(Level.IPV6, 19, Form.FLAG, 1),
    IPV6_ADD_MEMBERSHIP(Level.IPV6, 20, Form.REFUSED, 0),
    IPV6_MTU_DISCOVER(Level.IPV6, 23, Form.NUMBER, 1),
    IPV6_MTU(Level.IPV6, 24, Form.NUMBER, 1500),
    IPV6_RECVERR(Level.IPV6, 25, Form.FLAG, 0),
    IPV6_V6ONLY(Level.IPV6, 26, Form.FLAG, Setting.V6_ONLY),
    IPV6_MULTICAST_ALL(Level.IPV6, 29, Form.FLAG, 1),
    IPV6_FLOWINFO_SEND(Level.IPV6, 33, Form.FLAG, 0),
    IPV6_RECVPKTINFO(Level.IPV6, 49, Form.FLAG, 0),
    IPV6_DONTFRAG(Level.IPV6, 62, Form.FLAG, 0),
    IPV6_RECVTCLASS(Level.IPV6, 66, Form.FLAG, 0),
    IPV6_TCLASS(Level.IPV6, 67, Form.NUMBER, 0),
    IPV6_FREEBIND(Level.IPV6, 78, Form.FLAG, Setting.FREE_BIND),

    TCP_NODELAY(Level.TCP, 1, Form.FLAG, 0),
    TCP_MAXSEG(Level.TCP, 2, Form.NUMBER, 1448),
    TCP_CORK(Level.TCP, 3, Form.FLAG, 0),
    TCP_KEEPIDLE(Level.TCP, 4, Form.NUMBER, Setting.KEEPALIVE_IDLE_SECONDS),
    TCP_KEEPINTVL(Level.TCP, 5, Form.NUMBER, Setting.KEEPALIVE_INTERVAL_SECONDS),
    TCP_KEEPCNT(Level.TCP, 6, Form.NUMBER, Setting.KEEPALIVE_PROBES),
    TCP_SYNCNT(Level.TCP, 7, Form.NUMBER, Setting.SYN_RETRIES),
    TCP_LINGER2(Level.TCP, 8, Form.NUMBER, 60),
    TCP_DEFER_ACCEPT(Level.TCP, 9, Form.NUMBER, 0),
    TCP_WINDOW_CLAMP(Level.TCP, 10, Form.NUMBER, 0),
    TCP_INFO(Level.TCP, 11, Form.STATISTICS, 0),
    TCP_QUICKACK(Level.TCP, 12, Form.FLAG, 1),
    TCP_CONGESTION(Level.TCP, 13, Form.ALGORITHM, 0),
    TCP_USER_TIMEOUT(Level.TCP, 18, Form.NUMBER, Setting.USER_TIMEOUT_MILLIS),
    TCP_FASTOPEN(Level.TCP, 23, Form.NUMBER, 0),
    TCP_NOTSENT_LOWAT(Level.TCP, 25, Form.NUMBER, 0),
    TCP_FASTOPEN_CONNECT(Level.TCP, 30, Form.FLAG, 0),
    TCP_ULP(Level.TCP, 31, Form.ABSENT, 0),
    TCP_INQ(Level.TCP, 36, Form.ABSENT, 0),

    UDP_SEGMENT(Level.UDP, 103, Form.ABSENT, 0),
    UDP_GRO(Level.UDP, 104, Form.ABSENT, 0);

    static final class Level {
        static final int IP = 0;
        static final int SOCKET = 1;
        static final int TCP = 6;
        static final int UDP = 17;
        static final int IPV6 = 41;

        private Level() {}
    }

    enum Form {
        FLAG,
        NUMBER,
        READ_ONLY,
        PRIVILEGED,
        TIME,
        LINGER,
        CREDENTIALS,
        STATISTICS,
        ALGORITHM,
        /** Programs probe for the option, and do without it as on an older kernel. */
        ABSENT,
        REFUSED
    }

    private static final Option[] ALL = values();

    private final int level;
    private final int number;
    private final Form form;
    private final long initial;
    private final Setting setting;

    Option(int level, int number, Form form, long initial) {
        this(level, number, form, initial, null);
    }

    Option(int level, int number, Form form, Setting setting) {
        this(level, number, form, 0, setting);
    }

    Option(int level, int number, Form form, long initial, Setting setting) {
        this.level = level;
        this.number = number;
        this.form = form;
        this.initial = initial;
        this.setting = setting;
    }

    static Optional<Option> find(int level, int number) {
        for (Option option : ALL) if (option.level == level && option.number == number) return Optional.of(option);
        return Optional.empty();
    }

    /** Whether a program could observe its effect on Linux, which the model lacks. */
    boolean isIgnored() {
        return switch (this) {
            case TCP_CORK, TCP_DEFER_ACCEPT, IP_RECVERR, IPV6_RECVERR, IP_RECVTTL -> true;
            default -> false;
        };
    }

    Form form() {
        return form;
    }

    long initial() {
        return initial;
    }

    /** Returns null if the model does not use this option. */
    Setting setting() {
        return setting;
    }
}
