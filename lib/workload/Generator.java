package workload;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/** Decides what a client sends next. All clients of a group call it concurrently. */
@FunctionalInterface
public interface Generator<C> {
    /** Takes one turn: sends one operation, or a few that belong together. An exception stops all clients. */
    void next(Caller<C> caller) throws Exception;

    /** Gives each client a generator of its own, made from the client's number. */
    static <C> Generator<C> perClient(IntFunction<Generator<C>> create) {
        Map<Integer, Generator<C>> generators = new ConcurrentHashMap<>();
        return caller ->
                generators.computeIfAbsent(caller.number(), create::apply).next(caller);
    }
}
