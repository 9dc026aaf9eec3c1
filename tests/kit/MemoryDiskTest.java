package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryDiskTest {
    @ParameterizedTest
    @CsvSource({"013_s3_gateway_basic, true", "057_power_loss, false", "067_full_disk, false", "077_blob_hunt, false"})
    void casesThatMountDisksStayOutOfSharedMemory(String name, boolean fits) {
        Header header = Header.of(Repository.find().root().resolve("cases/" + name + ".java"));
        assertThat(MemoryDisk.fits(header), is(fits));
    }
}
