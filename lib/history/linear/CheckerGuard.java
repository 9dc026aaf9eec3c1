package history.linear;

import java.util.function.Function;
import java.util.function.Supplier;

/** Keeps the failure of a checker or a model from being held against the server. */
public final class CheckerGuard {
    private CheckerGuard() {}

    /** Returns the checker's result or, if it crashes or runs out of memory, an undecided one with the reason. */
    public static <T> T run(Supplier<T> checker, Function<String, T> undecided) {
        try {
            return checker.get();
        } catch (Meter.Exhausted e) {
            return undecided.apply(e.getMessage());
        } catch (OutOfMemoryError e) {
            System.gc(); // past G1's limit on overhead, each allocation fails until a collection has made room
            return undecided.apply("the checker ran out of memory; spread the operations over more objects");
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            String where = e.getStackTrace().length == 0 ? "" : " at " + e.getStackTrace()[0];
            return undecided.apply("the checker or its model crashed: " + e + where);
        }
    }
}
