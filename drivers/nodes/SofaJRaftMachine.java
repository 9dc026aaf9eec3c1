import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** The state machine of the example store on SOFAJRaft. */
final class SofaJRaftMachine extends StateMachineAdapter {
    private static final String SNAPSHOT_FILE = "table";

    private final ExampleTable table;

    /** The end of a request. The result of a write says whether it changed its key. */
    static final class Outcome extends CompletableFuture<Boolean> implements Closure {
        @Override
        public void run(Status status) {
            if (status.isOk()) complete(true);
            else completeExceptionally(new IOException(status.toString()));
        }
    }

    SofaJRaftMachine(ExampleTable table) {
        this.table = table;
    }

    @Override
    public void onApply(Iterator entries) {
        while (entries.hasNext()) {
            ByteBuffer data = entries.getData().duplicate();
            byte[] request = new byte[data.remaining()];
            data.get(request);
            boolean changed = table.write(entries.getIndex(), WordSocket.decode(request));
            if (entries.done() instanceof Outcome outcome) outcome.complete(changed);
            entries.next();
        }
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        try {
            Files.write(
                    Path.of(writer.getPath(), SNAPSHOT_FILE), WordSocket.encode(table.snapshot()), CREATE_NEW, SYNC);
            if (!writer.addFile(SNAPSHOT_FILE)) throw new IOException("the snapshot has a table already");
            done.run(Status.OK());
        } catch (IOException e) {
            done.run(new Status(RaftError.EIO, "%s", e));
        }
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        try {
            table.restore(WordSocket.decode(Files.readAllBytes(Path.of(reader.getPath(), SNAPSHOT_FILE))));
            return true;
        } catch (IOException | UncheckedIOException e) {
            LoggerFactory.getLogger(getClass()).error("cannot load {}", reader.getPath(), e);
            return false;
        }
    }

    /** The library applies nothing after such an error. */
    @Override
    public void onError(RaftException error) {
        ExampleNode.exit(error);
    }
}
