package lossydisk;

/** What a program gets in place of a result: a number of errno, as Linux has it. */
final class Refused extends RuntimeException {
    static final int NOT_PERMITTED = 1;
    static final int NO_ENTRY = 2;
    static final int IO = 5;
    static final int EXISTS = 17;
    static final int INVALID = 22;
    static final int NO_SPACE = 28;
    static final int RANGE = 34;
    static final int NOT_EMPTY = 39;
    static final int NO_DATA = 61;
    static final int NOT_SUPPORTED = 95;
    final int errno;

    Refused(int errno) {
        super("errno " + errno, null, false, false);
        this.errno = errno;
    }
}
