package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnCodeTest {
    @ParameterizedTest
    @CsvSource({"store_server::main, store", "store::main, store", "main,", "store::cli::main,"})
    void projects(String function, String project) {
        assertThat(OwnCode.project(function), is(Optional.ofNullable(project)));
    }

    @ParameterizedTest
    @CsvSource({
        "example.org/store/wal.(*Log).Sync, example.org/store/wal",
        "network/peer.Send[go.shape.*net/http.Client], network/peer",
        "main.main, main",
        "net/http.Get,",
        "github.com/klauspost/compress/zstd.NewReader,",
        "type:.eq.example.org/store.Key,"
    })
    void goPackages(String function, String own) {
        assertThat(OwnCode.goPackage(function), is(Optional.ofNullable(own)));
    }

    @ParameterizedTest
    @CsvSource({
        "commit_entry, server",
        "<&mut_my_store::Log_as_core::ops::Drop>::drop, my_store",
        "<T_as_core::any::Any>::type_id,",
        "<[u8]>::copy_within::<core::ops::Range<usize>>,",
        "<str>::trim_matches::<char>,",
        "<&mut_dyn_core::fmt::Write>::write_str,",
        "std::vector<store::Key>::clear,"
    })
    void namespaces(String function, String own) {
        assertThat(OwnCode.namespace(function, Path.of("bin/server")), is(Optional.ofNullable(own)));
    }
}
