package fault.kinds;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import driver.FaultModel;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A fault model is in a layer below the kinds, and can only spell their names. */
class FaultModelKindsTest {
    private static Set<String> names(Predicate<FaultKind> selected) {
        return FaultKinds.IN_REAL_TIME.stream()
                .filter(selected)
                .map(FaultKind::name)
                .collect(Collectors.toSet());
    }

    @Test
    void withoutPowerLossRemovesEachKindOfIt() {
        assertThat(FaultModel.STANDARD.withoutPowerLoss().removed(), is(names(kind -> kind.has(Trait.LOSES_POWER))));
    }

    @Test
    void withoutNetworkFaultsRemovesEachKindOfThem() {
        assertThat(FaultModel.STANDARD.withoutNetworkFaults().removed(), is(names(kind -> kind.has(Trait.ON_NETWORK))));
    }
}
