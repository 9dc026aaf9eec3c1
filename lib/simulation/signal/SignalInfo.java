package simulation.signal;

import java.nio.ByteBuffer;
import simulation.kernel.Memory;
import simulation.kernel.SimProcess;

/** A {@code siginfo_t}. */
public final class SignalInfo {
    public static final int BYTES = 128;
    public static final int CLD_STOPPED = 5;
    public static final int CLD_CONTINUED = 6;

    private static final int SI_USER = 0;
    private static final int SI_KERNEL = 0x80;
    private static final int SI_TIMER = -2;
    /** Marks an errno field whose low byte is the true code. */
    private static final int WRAPPED = 0x5ca5eb00;

    private static final int CODE_BITS = 0xff;
    // the offsets of the fields, some of which share a union
    private static final int NUMBER = 0;
    private static final int ERRNO = 4;
    private static final int CODE = 8;
    public static final int PID = 16;
    private static final int UID = 20;
    private static final int TIMER_ID = 16;
    private static final int OVERRUN = 20;
    private static final int VALUE = 24;
    private static final int STATUS = 24;
    private static final int USER_TIME = 32;
    private static final int SYSTEM_TIME = 40;
    // the offsets in a signalfd_siginfo, which begins with the same three fields
    private static final int FD_PID = 12;
    private static final int FD_UID = 16;
    private static final int FD_TIMER_ID = 24;
    private static final int FD_OVERRUN = 32;
    private static final int FD_STATUS = 40;
    private static final int FD_INT = 44;
    private static final int FD_POINTER = 48;

    private final ByteBuffer fields;

    SignalInfo(byte[] bytes) {
        fields = Memory.struct(BYTES).put(0, bytes);
    }

    private SignalInfo(int signal, int code) {
        fields = Memory.struct(BYTES).putInt(NUMBER, signal).putInt(CODE, code);
    }

    public static SignalInfo fromKernel(int signal) {
        return new SignalInfo(signal, SI_KERNEL);
    }

    public static SignalInfo fromTimer(int signal, int timerId, long value) {
        var info = new SignalInfo(signal, SI_TIMER);
        info.fields.putInt(TIMER_ID, timerId).putLong(VALUE, value);
        return info;
    }

    static SignalInfo fromProcess(int signal, SimProcess sender, int uid) {
        var info = new SignalInfo(signal, SI_USER);
        info.fields.putInt(PID, sender.pid()).putInt(UID, uid);
        return info;
    }

    public static SignalInfo fromChild(SimProcess child, int uid, int code, int status) {
        var info = fromProcess(Signal.CHLD, child, uid);
        info.fields.putInt(CODE, code).putInt(STATUS, status);
        return info;
    }

    public int signal() {
        return fields.getInt(NUMBER);
    }

    private int code() {
        return fields.getInt(CODE);
    }

    public boolean isFromTimer() {
        return code() == SI_TIMER;
    }

    public int timerId() {
        return fields.getInt(TIMER_ID);
    }

    public void setOverrun(int count) {
        fields.putInt(OVERRUN, count);
    }

    private boolean isFromChild() {
        return signal() == Signal.CHLD && code() > SI_USER && code() < SI_KERNEL;
    }

    public byte[] bytes() {
        return Memory.bytesOf(fields);
    }

    /** Another process may queue only negative codes. So the signal travels as a timer's, until {@link #normalize}. */
    byte[] wrapped() {
        ByteBuffer copy = Memory.struct(BYTES).put(0, bytes());
        if (!isFromTimer()) copy.putInt(ERRNO, WRAPPED | code()).putInt(CODE, SI_TIMER);
        return Memory.bytesOf(copy);
    }

    /** Restores a wrapped code, and removes the real CPU times of a child. */
    void normalize() {
        int errno = fields.getInt(ERRNO);
        if (isFromTimer() && (errno & ~CODE_BITS) == WRAPPED)
            fields.putInt(CODE, errno & CODE_BITS).putInt(ERRNO, 0);
        if (isFromChild()) fields.putLong(USER_TIME, 0).putLong(SYSTEM_TIME, 0);
    }

    byte[] forSignalfd() {
        ByteBuffer entry = Memory.struct(BYTES).put(0, bytes(), 0, FD_PID);
        if (isFromTimer()) entry.putInt(FD_TIMER_ID, timerId()).putInt(FD_OVERRUN, fields.getInt(OVERRUN));
        else entry.putInt(FD_PID, fields.getInt(PID)).putInt(FD_UID, fields.getInt(UID));
        if (isFromChild()) entry.putInt(FD_STATUS, fields.getInt(STATUS));
        if (code() < SI_USER) entry.putInt(FD_INT, fields.getInt(VALUE)).putLong(FD_POINTER, fields.getLong(VALUE));
        return Memory.bytesOf(entry);
    }
}
