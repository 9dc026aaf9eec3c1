package simulation.kernel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongFunction;
import org.apache.commons.lang3.ArrayUtils;
import trace.SavedRegisters;
import trace.ScheduledThread;

/** A thread that runs none of its own code, while the simulator saves or rebuilds its process by system calls. */
public final class DrivenThread {
    /** The arguments of calls lie here during a rebuild, far from the addresses that Linux and runtimes choose. */
    public static final long SCRATCH_START = 0x6b00_0000_0000L;

    public static final long SCRATCH_BYTES = 1 << 22;

    private static final int AT_SYSINFO_EHDR = 33;
    private static final int VDSO_BYTES = 8192;

    /** CLONE_VM, FS, FILES, SIGHAND, THREAD, SYSVSEM and CHILD_CLEARTID. */
    private static final long THREAD_FLAGS = 0x250f00;

    private final Kernel kernel;
    private final SimThread thread;

    private DrivenThread(Kernel kernel, SimThread thread) {
        this.kernel = kernel;
        this.thread = thread;
    }

    /** The thread stays in its own call, so it may only be asked for its state. */
    public static DrivenThread inCall(Kernel kernel, SimThread thread) {
        return new DrivenThread(kernel, thread);
    }

    public static DrivenThread init(Kernel kernel) {
        return new DrivenThread(kernel, kernel.init().leader);
    }

    /** Takes over a process whose program has run no instruction. */
    public static DrivenThread takeOver(Kernel kernel, SimProcess process) throws IOException {
        var driven = new DrivenThread(kernel, process.leader);
        driven.divert();
        return driven;
    }

    /** The vDSO is the only code that stays mapped during a rebuild. */
    private void divert() throws IOException {
        thread.control.divert(process().auxiliary(AT_SYSINFO_EHDR), VDSO_BYTES);
        process().scratch.map(thread, SCRATCH_START, SCRATCH_BYTES);
    }

    public SimThread thread() {
        return thread;
    }

    public SimProcess process() {
        return thread.process();
    }

    public long push(byte[] bytes) {
        return thread.push(bytes);
    }

    public long push(String text) {
        return push((text + "\0").getBytes(StandardCharsets.UTF_8));
    }

    public long pushLongs(long... values) {
        return push(Structs.ofLongs(values));
    }

    /** Returns the address of an array as exec takes it. */
    long pushAll(List<String> texts) {
        return pushLongs(ArrayUtils.add(texts.stream().mapToLong(this::push).toArray(), 0));
    }

    /** Linux alone runs the call. */
    public long run(Sys sys, long... arguments) throws IOException {
        return require(sys, thread.inject(sys, arguments));
    }

    /** Returns the bytes that a call writes. The function gets their address, and gives the call's arguments. */
    public ByteBuffer query(Sys sys, int length, LongFunction<long[]> arguments) throws IOException {
        long address = push(new byte[length]);
        run(sys, arguments.apply(address));
        return thread.memory().read(address, length);
    }

    /** Runs pipe or socketpair with these leading arguments, and returns both descriptors. */
    public List<Integer> openPair(Sys sys, long... arguments) throws IOException {
        ByteBuffer ends = query(sys, 2 * Integer.BYTES, into -> ArrayUtils.add(arguments, into));
        return List.of(ends.getInt(), ends.getInt());
    }

    /** The handlers get the call as one of the program, and so build their state again. It must not block. */
    public int emulate(Sys sys, long... arguments) throws IOException {
        thread.control.beginCall(sys.number(), arguments);
        var call = new Call(kernel, thread, sys, thread.control.call().arguments(), kernel.table.handlersOf(sys));
        thread.call = call;
        call.onResult(_ -> {});
        call.advance();
        thread.call = null;
        call.close();
        return (int) require(sys, call.isFinished() ? call.result() : -Errno.EAGAIN);
    }

    private long require(Sys sys, long result) throws IOException {
        if (result < 0) throw new IOException(sys + " fails with " + Errno.name((int) -result) + " in " + process());
        return result;
    }

    public DrivenThread fork() throws IOException {
        return startChild(CloneRequest.FORK);
    }

    /** Linux clears the word at this address when the new thread ends. */
    public DrivenThread startThread(long tidAddress) throws IOException {
        return startChild(new CloneRequest(THREAD_FLAGS, 0, tidAddress));
    }

    private DrivenThread startChild(CloneRequest request) throws IOException {
        long flags = request.flags() | request.exitSignal();
        runUntil(ScheduledThread.Stop.CHILD, Sys.CLONE, flags, 0, 0, request.childTidAddress());
        SimThread child = kernel.tree.addChild(thread, request);
        thread.control.finishCall();
        return new DrivenThread(kernel, child);
    }

    /** Loads a program whose memory is going to be replaced by that of a process with this start. */
    public void exec(String program, StartStack start) throws IOException {
        runUntil(ScheduledThread.Stop.PROGRAM, Sys.EXECVE, push(program), pushAll(List.of(program)), 0);
        kernel.tree.loadProgram(thread);
        divert();
        process().stack = start;
    }

    private void runUntil(ScheduledThread.Stop event, Sys sys, long... arguments) throws IOException {
        thread.control.call().replace(sys.number(), arguments);
        if (thread.control.finishCall() != event) throw new IOException(sys + " fails in " + process());
    }

    public StartStack startStack() {
        return process().stack;
    }

    public SavedRegisters saveRegisters() throws IOException {
        return thread.control.saveRegisters();
    }

    /** Hands the thread back to its program. */
    public void release(SavedRegisters registers) throws IOException {
        thread.control.restore(registers);
    }
}
