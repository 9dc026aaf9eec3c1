package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.Header;
import kit.Options;
import kit.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HuntsTest {
    @ParameterizedTest
    @CsvSource({
        "248_kv_hunt, --simulate, true",
        "248_kv_hunt, --simulate --minutes 0.5, false",
        "248_kv_hunt, --minutes 5, false",
        "802_engine_hunt, --minutes 0.5, true",
        "802_engine_hunt, --minutes 0.1, false"
    })
    void onlyALongHuntThatComputesMuchGetsTheOptimizingCompiler(String name, String flags, boolean expected) {
        Path file = Repository.find().root().resolve("cases/" + name + ".java");
        Header header = Header.of(file);
        var hunt = new CaseFile(file, Optional.of(header), Optional.empty());
        List<String> options = Hunts.workerOptions(hunt, Options.parse(header, flags.split(" ")));
        assertThat(options.contains("-XX:TieredStopAtLevel=4"), is(expected));
    }

    @Test
    void aDriversHuntFollowsTheBasicCase() {
        List<CaseFile> cases = CaseFile.all(Repository.find()).stream()
                .filter(file -> file.id().startsWith("2"))
                .toList();
        List<CaseFile> order = Hunts.afterBasicCase(cases.reversed());
        assertThat(order.stream().limit(2).map(CaseFile::id).toList(), contains("201", "248"));
        assertThat(order, hasSize(cases.size()));
    }
}
