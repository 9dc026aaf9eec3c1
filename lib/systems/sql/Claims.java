package systems.sql;

import driver.Place;
import driver.SqlServer;
import driver.SqlServer.Guarantee;
import history.transactions.Level;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Case;
import org.hamcrest.Matcher;
import org.hamcrest.StringDescription;
import search.Choices;

/** What a server claims with its settings. A check beyond that is still made, and its failure is a warning. */
final class Claims {
    private final Case c;
    private final Level isolation;
    private final Set<Guarantee> guarantees;
    private final boolean readsAreDurable;

    Claims(Case c, SqlServer server, Place node) {
        this.c = c;
        boolean all = c.options()
                .ownIfTaken(SqlOptions.class)
                .filter(own -> own.allGuarantees)
                .isPresent();
        isolation =
                all ? Level.SERIALIZABLE : Level.valueOf(server.isolation(node).name());
        guarantees = all ? EnumSet.allOf(Guarantee.class) : server.guarantees(node);
        readsAreDurable = all || !server.showsUnreplicatedCommits();
    }

    boolean readsAreDurable() {
        return readsAreDurable;
    }

    Level isolation() {
        return isolation;
    }

    boolean has(Level level) {
        return level.compareTo(isolation) <= 0;
    }

    boolean has(Guarantee... all) {
        return guarantees.containsAll(List.of(all));
    }

    /** What is not claimed has an id of its own, since one hunt has both kinds of cluster. */
    <T> void check(boolean claimed, String id, T actual, Matcher<? super T> expected) {
        if (claimed) c.check(id, actual, expected);
        else if (!c.recommend("unclaimed." + id, actual, expected)) {
            var got = new StringDescription();
            expected.describeMismatch(actual, got);
            c.announce("not claimed with these settings (--all-guarantees makes it a FAIL): "
                    + got.toString().lines().findFirst().orElse(id));
        }
    }

    @Override
    public String toString() {
        return isolation
                + guarantees.stream()
                        .sorted()
                        .map(it -> ", " + Choices.word(it))
                        .collect(Collectors.joining());
    }
}
