package simulation.io;

/** The constants of Linux that several classes of this package need. */
final class Flags {
    static final int O_RDONLY = 0;
    static final int O_WRONLY = 1;
    static final int O_ACCMODE = 3;
    static final int O_NONBLOCK = 04000;
    static final int O_CLOEXEC = 02000000;

    static final int F_GETFL = 3;
    static final int F_SETFL = 4;
    static final int F_DUPFD_CLOEXEC = 1030;

    static final int MSG_DONTWAIT = 0x40;
    static final int MSG_NOSIGNAL = 0x4000;
    static final int SOL_SOCKET = 1;
    static final int SOCK_STREAM = 1;
    static final short AF_UNIX = 1;

    /** A writable pipe takes so many bytes at once. */
    static final int PIPE_BUF = 4096;

    private Flags() {}
}
