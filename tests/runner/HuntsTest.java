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
    @CsvSource({"--simulate,true", "--simulate --minutes 0.5,false", "--minutes 5,false"})
    void onlyALongSimulatedHuntGetsTheOptimizingCompiler(String flags, boolean expected) {
        Path file = Repository.find().root().resolve("cases/248_kv_hunt.java");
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
