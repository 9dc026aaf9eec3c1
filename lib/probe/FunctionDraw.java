package probe;

/** Draws the functions of one breakpoint. */
interface FunctionDraw {
    /** Is called every few milliseconds until the breakpoint is hit. */
    default void advance() {}

    default void end() {}
}
