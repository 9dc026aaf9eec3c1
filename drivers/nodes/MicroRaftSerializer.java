import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStoreSerializer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;

/** Java's serialization, which the library's default models support. */
final class MicroRaftSerializer implements RaftStoreSerializer {
    private static final ObjectInputFilter MODELS_ONLY =
            ObjectInputFilter.Config.createFilter("io.microraft.**;MicroRaftNode$Member;java.lang.*;java.util.*;!*");

    record Codec<T>(Class<T> type) implements Serializer<T> {
        @Override
        public byte[] serialize(T model) {
            var bytes = new ByteArrayOutputStream();
            try (var out = new ObjectOutputStream(bytes)) {
                out.writeObject(model);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return bytes.toByteArray();
        }

        @Override
        public T deserialize(byte[] bytes) {
            try {
                return read(new ByteArrayInputStream(bytes));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        T read(InputStream source) throws IOException {
            var in = new ObjectInputStream(source);
            in.setObjectInputFilter(MODELS_ONLY);
            try {
                return type.cast(in.readObject());
            } catch (ClassNotFoundException e) {
                throw new IOException(e);
            }
        }
    }

    @Override
    public Serializer<RaftGroupMembersView> raftGroupMembersViewSerializer() {
        return new Codec<>(RaftGroupMembersView.class);
    }

    @Override
    public Serializer<RaftEndpoint> raftEndpointSerializer() {
        return new Codec<>(RaftEndpoint.class);
    }

    @Override
    public Serializer<LogEntry> logEntrySerializer() {
        return new Codec<>(LogEntry.class);
    }

    @Override
    public Serializer<SnapshotChunk> snapshotChunkSerializer() {
        return new Codec<>(SnapshotChunk.class);
    }

    @Override
    public Serializer<RaftEndpointPersistentState> raftEndpointPersistentStateSerializer() {
        return new Codec<>(RaftEndpointPersistentState.class);
    }

    @Override
    public Serializer<RaftTermPersistentState> raftTermPersistentState() {
        return new Codec<>(RaftTermPersistentState.class);
    }
}
