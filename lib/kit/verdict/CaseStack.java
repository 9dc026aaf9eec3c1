package kit.verdict;

import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kit.ClientThreads;
import kit.Unchecked;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Reads the stack trace of an exception that has ended the case in this file. */
public record CaseStack(Path caseFile) {
    private static final List<String> NETWORK_CODE =
            List.of("sun.net.www.", "jdk.internal.net.", "okhttp3.internal.", "sun.nio.ch.Socket", "java.net.Socket");
    private static final int MOST_LINES = 40;
    /** The number of frames at the top of a stack trace that are shown even if they belong to the kit. */
    private static final int THROWING_FRAMES = 3;

    /**
     * Whether the case is at fault: by a programming error, by its own {@code throw}, or by a library call that it
     * made itself. A failed assertion and a failed request are about the server.
     */
    public boolean isBugOfCase(Throwable error) {
        Throwable root = ExceptionUtils.getRootCause(error);
        if (root instanceof AssertionError || isFailedRequest(error)) return false;
        return ClientThreads.isBug(root) || ExceptionUtils.stream(error).anyMatch(this::arisesInCase);
    }

    private static boolean isFailedRequest(Throwable error) {
        return RequestOutcome.of(error) != RequestOutcome.UNKNOWN
                || ExceptionUtils.stream(error).anyMatch(it -> isLostConnection(it) || isRefusedStatement(it));
    }

    /** Clients report the early end of an answer by a plain exception, so its origin counts, too. */
    private static boolean isLostConnection(Throwable error) {
        return error instanceof SocketException
                || error.getClass().getName().endsWith("ConnectionException")
                || (error instanceof IOException
                        && Stream.of(error.getStackTrace()).anyMatch(CaseStack::isOfNetwork));
    }

    private static boolean isOfNetwork(StackTraceElement frame) {
        return NETWORK_CODE.stream().anyMatch(frame.getClassName()::startsWith);
    }

    /** The states 07, 22 and 42 stand for wrong parameters, data and syntax. */
    private static boolean isRefusedStatement(Throwable error) {
        return error instanceof SQLException sql
                && !String.valueOf(sql.getSQLState()).matches("(07|22|42).*");
    }

    private boolean arisesInCase(Throwable error) {
        return Stream.of(error.getStackTrace())
                .filter(frame -> isOfCase(frame) || isOfKit(frame))
                .limit(1)
                .anyMatch(this::isOfCase);
    }

    private boolean isOfCase(StackTraceElement frame) {
        return caseFile.getFileName().toString().equals(frame.getFileName());
    }

    /** Such as " at Tracer.java:12": the innermost frame of the kit, in the root cause. Empty if it has none. */
    public static String inKit(Throwable error) {
        return Stream.of(ExceptionUtils.getRootCause(error).getStackTrace())
                .filter(CaseStack::isOfKit)
                .findFirst()
                .map(CaseStack::placeOf)
                .orElse("");
    }

    static String placeOf(StackTraceElement frame) {
        return " at " + frame.getFileName() + ":" + frame.getLineNumber();
    }

    private static boolean isOfKit(StackTraceElement frame) {
        return frame.getModuleName() == null
                && Unchecked.orElse(
                        false,
                        () -> Class.forName(frame.getClassName(), false, CaseStack.class.getClassLoader())
                                .getProtectionDomain()
                                .equals(CaseStack.class.getProtectionDomain()));
    }

    /** The trace with its causes, each line after a line break. The kit's frames are folded. */
    public String folded(Throwable error) {
        List<Throwable> chain = ExceptionUtils.getThrowableList(unwrapped(error));
        List<String> lines = new ArrayList<>(frames(chain.getFirst()));
        for (Throwable cause : chain.subList(1, chain.size())) {
            lines.add("Caused by: " + cause);
            lines.addAll(frames(cause));
        }
        return lines.stream().map("\n"::concat).reduce("", String::concat);
    }

    /** Without the exceptions by which the kit carries a checked one. */
    public static Throwable unwrapped(Throwable error) {
        Throwable cause = error.getCause();
        boolean isWrapper = cause != null
                && cause.toString().equals(error.getMessage())
                && Stream.of(error.getStackTrace()).limit(1).anyMatch(CaseStack::isOfKit);
        return isWrapper ? unwrapped(cause) : error;
    }

    /** The JDK's frames between those of the kit are folded with them. */
    private List<String> frames(Throwable error) {
        List<String> lines = new ArrayList<>();
        StackTraceElement[] frames = error.getStackTrace();
        boolean hasShownCase = false;
        int folded = 0;
        for (int i = 0; i < frames.length; i++) {
            StackTraceElement frame = frames[i];
            hasShownCase |= isOfCase(frame);
            boolean isFolded = frame.getModuleName() == null ? isOfKit(frame) && !isOfCase(frame) : folded > 0;
            if (isFolded && (hasShownCase || i >= THROWING_FRAMES)) {
                folded++;
                continue;
            }
            if (folded > 0) lines.add(fold(folded));
            folded = 0;
            lines.add("  at " + frame);
        }
        if (folded > 0) lines.add(fold(folded));
        return shortened(lines);
    }

    private static String fold(int frames) {
        return "  ... " + frames + (frames == 1 ? " frame" : " frames") + " of Casebook";
    }

    /** The case's own frames come last, after those of a deep library or of a recursion. */
    private static List<String> shortened(List<String> lines) {
        if (lines.size() <= MOST_LINES) return lines;
        List<String> kept = new ArrayList<>(lines.subList(0, MOST_LINES / 2));
        kept.add("  ... " + (lines.size() - MOST_LINES) + " more in case.log");
        kept.addAll(lines.subList(lines.size() - MOST_LINES / 2, lines.size()));
        return kept;
    }
}
