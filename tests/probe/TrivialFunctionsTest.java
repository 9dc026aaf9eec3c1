package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrivialFunctionsTest {
    @ParameterizedTest
    @CsvSource({
        "org.example.Log.getSize, org.example.Log.append",
        "example.org/raft.(*Entry).Unmarshal, example.org/raft.(*Raft).setCurrentTerm",
        "example.org/go-msgpack/v2/codec.(*Decoder).kStruct, example.org/raft.(*Raft).issueVote",
        "store::log::is_empty, store::log::resize"
    })
    void aTrivialFunctionComesAfterOneThatWasTriedOften(String trivial, String other) {
        var statistics = new FunctionStatistics(1);
        statistics.addTries(Map.of(other, 3));
        assertThat(statistics.leastTriedFirst(List.of(trivial, other)), contains(other, trivial));
    }
}
