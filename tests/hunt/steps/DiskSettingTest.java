package hunt.steps;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import search.ScheduleStep;

class DiskSettingTest {
    private static final Script POWER_LOSS = Script.parse(Stream.of("settings disk-mode=ext4", "round", "power-loss 1")
            .map(ScheduleStep::parse)
            .toList());

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAFindingInRealTimeHasTheLimitsOfFuse(boolean isSimulated) {
        assertThat(DiskSetting.model(POWER_LOSS, isSimulated).contains("FUSE"), is(!isSimulated));
        assertThat(DiskSetting.ext4Verdict(POWER_LOSS, isSimulated).contains("FUSE"), is(!isSimulated));
    }
}
