package systems.service;

import workload.LoadControl;

/** Lets the current round of a hunt count the turns of clients, and hold them back. It never changes their pace. */
final class TurnControl implements LoadControl {
    private volatile LoadControl round = STEADY;

    void follow(LoadControl current) {
        round = current;
    }

    @Override
    public boolean isIdle() {
        return round.isIdle();
    }

    @Override
    public boolean isSilent() {
        return round.isSilent();
    }

    @Override
    public void count(String operation, boolean write, long callNanos, boolean success) {
        round.count(operation, write, callNanos, success);
    }
}
