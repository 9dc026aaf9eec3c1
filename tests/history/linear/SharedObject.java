package history.linear;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * Clients of an object that behaves as its model says. Every operation takes effect at a moment between its call and its return; one whose answer
 * is lost, at any time after its call, or never.
 */
record SharedObject<S, A, R>(Model<S, A, R> model, Chooser<A> chooser, int clients, int operations, double unknown) {

    /** What a client asks next. */
    interface Chooser<A> {
        A next(Random random, String client, int number);
    }

    private record Planned(int client, long call, long at, long end, boolean lost) {}

    /** The history that this seed stands for. */
    List<Invocation<A, R>> of(long seed) {
        var random = new Random(seed);
        List<Planned> plan = new ArrayList<>();
        long[] free = new long[clients];
        for (int i = 0; i < operations; i++) {
            int client = random.nextInt(clients);
            long call = free[client] + 1 + random.nextInt(600);
            long end = free[client] = call + 1 + random.nextInt(1000);
            boolean lost = random.nextDouble() < unknown;
            long at = !lost
                    ? call + random.nextLong(end - call + 1)
                    : random.nextInt(3) == 0 ? Long.MAX_VALUE : call + random.nextInt(10_000);
            plan.add(new Planned(client, call, at, end, lost));
        }
        plan.sort(Comparator.comparingLong(Planned::at));
        List<Invocation<A, R>> done = new ArrayList<>();
        S state = model.initial();
        for (Planned p : plan) {
            A action = chooser.next(random, "c" + p.client(), done.size());
            List<Effect<S, R>> effects = model.step(state, action);
            Effect<S, R> effect = effects.get(random.nextInt(effects.size()));
            if (p.at() != Long.MAX_VALUE) state = effect.state();
            done.add(new Invocation<>(
                    "c" + p.client(),
                    "node 1",
                    action,
                    p.lost() ? Outcome.UNKNOWN : Outcome.OK,
                    p.lost() ? null : effect.answer(),
                    p.call(),
                    p.end()));
        }
        return done;
    }

    /** The same history, but one operation was told what another one was. Most of the time that makes it illegal. */
    List<Invocation<A, R>> spoiled(long seed) {
        List<Invocation<A, R>> done = of(seed);
        var random = new Random(~seed);
        Invocation<A, R> o = done.get(random.nextInt(done.size()));
        Invocation<A, R> other = done.get(random.nextInt(done.size()));
        if (o.outcome() == Outcome.OK && other.answer() != null)
            done.set(
                    done.indexOf(o),
                    new Invocation<>(
                            o.client(),
                            o.node(),
                            o.action(),
                            Outcome.OK,
                            other.answer(),
                            o.callNanos(),
                            o.returnNanos()));
        return done;
    }
}
