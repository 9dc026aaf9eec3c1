package systems.coordination;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import systems.own.Planted;

/** The defects that {@code --defect} plants in a coordination service, to see its checks fail. */
final class Defects {
    static final List<Planted> ALL = List.of(
            new Planted(
                    "always-granted",
                    "1, 3, 4, 6, 7, 8, 9, 10",
                    "a held lock is granted, with token 1",
                    "tryLock",
                    call -> OptionalLong.of(((OptionalLong) call.passOn()).orElse(1))),
            new Planted(
                    "always-held", "1, 6, 18", "each release says that the client was the holder", "release", call -> {
                        call.passOn();
                        return true;
                    }),
            new Planted("never-granted", "2, 5", "no lock is granted", "tryLock", _ -> OptionalLong.empty()),
            new Planted("never-released", "2, 4, 18", "a release is refused", "release", _ -> false),
            new Planted("close-ignored", "2, 15", "a closed session lasts until its lease ends", "close", _ -> null),
            new Planted(
                    "stuck-after-fault",
                    "5, 11, 12",
                    "no lock is granted after a fault",
                    "tryLock",
                    call -> call.followsAFault() ? OptionalLong.empty() : call.passOn()),
            new Planted("all-lead", "13", "each candidate leads", "leads", _ -> true),
            new Planted("none-leads", "14", "no candidate leads", "leads", _ -> false),
            new Planted("members-stay", "15", "a group lists a member that is gone", "members", _ -> Set.of("gone")),
            new Planted(
                    "changes-old",
                    "16, 17",
                    "each fifth change carries the first value",
                    "put",
                    call -> call.isEvery(5) ? call.passOnWith(1, "1") : call.passOn()),
            new Planted(
                    "extra-permits", "18", "a semaphore has nine permits", "tryAcquire", call -> call.passOnWith(1, 9)),
            new Planted("no-permits", "18", "no permit is granted", "tryAcquire", _ -> false),
            new Planted(
                    "barrier-early", "19", "a barrier waits for one party", "arrive", call -> call.passOnWith(1, 1)),
            new Planted(
                    "barrier-stuck", "19", "a barrier waits for nine parties", "arrive", call -> call.passOnWith(1, 9)),
            new Planted("ids-repeat", "20", "ids begin again after five", "nextId", call -> call.number() % 5L));

    private Defects() {}
}
