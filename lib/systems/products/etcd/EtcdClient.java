package systems.products.etcd;

import driver.KeyValueServer;
import driver.KeyValueServer.Versioned;
import driver.NotTaken;
import driver.Refused;
import driver.kv.Change;
import driver.kv.Range;
import driver.kv.Transaction;
import driver.kv.WatchSession;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import systems.protobuf.Proto;

/**
 * The requests of a hunt to one node, by gRPC. The field numbers are those of etcd's rpc.proto and kv.proto.
 *
 * @param countsWrites whether a key's version is the number of its writes, and not its revision
 * @param inTransactions whether single requests are wrapped in transactions, which etcd applies by other code
 */
record EtcdClient(EtcdChannel channel, boolean countsWrites, boolean inTransactions) implements KeyValueServer.Client {
    private static final int KEY = 1;
    private static final int PUT_VALUE = 2;
    private static final int PUT_LEASE = 3;
    private static final int RANGE_END = 2;
    private static final int RANGE_LIMIT = 3;
    private static final int RANGE_REVISION = 4;
    private static final int RANGE_SERIALIZABLE = 7;
    private static final int RANGE_KVS = 2;
    private static final int DELETED = 2;
    private static final int KV_MOD_REVISION = 3;
    private static final int KV_VERSION = 4;
    private static final int KV_VALUE = 5;
    private static final int TXN_COMPARE = 1;
    private static final int TXN_SUCCESS = 2;
    private static final int TXN_SUCCEEDED = 2;
    private static final int TXN_RESPONSES = 3;
    private static final int COMPARE_TARGET = 2;
    private static final int COMPARE_KEY = 3;
    private static final int COMPARE_MOD_REVISION = 6;
    private static final int COMPARE_VALUE = 7;
    private static final int TARGET_VALUE = 3;
    private static final int TARGET_MOD_REVISION = 2;
    private static final int HEADER = 1;
    private static final int HEADER_REVISION = 3;
    private static final int COMPACTION_REVISION = 1;
    private static final int COMPACTION_PHYSICAL = 2;
    private static final int GRANT_TTL = 1;
    private static final int GRANTED_ID = 2;
    private static final int LEASE_ID = 1;
    private static final int RENEWED_TTL = 3;

    /** A method, and its field in the operations of a transaction. */
    private enum Kind {
        RANGE("KV/Range", 1),
        PUT("KV/Put", 2),
        DELETE("KV/DeleteRange", 3);

        final String method;
        final int field;

        Kind(String method, int field) {
            this.method = method;
            this.field = field;
        }
    }

    private Proto single(Kind kind, Proto.Builder request) throws NotTaken {
        if (!inTransactions) return channel.call(kind.method, request);
        return channel.call("KV/Txn", onSuccess(Proto.with(), kind, request))
                .messages(TXN_RESPONSES)
                .getFirst()
                .message(kind.field);
    }

    private static Proto.Builder onSuccess(Proto.Builder transaction, Kind kind, Proto.Builder request) {
        return transaction.message(TXN_SUCCESS, Proto.with().message(kind.field, request));
    }

    private static Proto.Builder key(String key) {
        return Proto.with().text(KEY, key);
    }

    @Override
    public void set(String key, String value) throws NotTaken {
        single(Kind.PUT, key(key).text(PUT_VALUE, value));
    }

    @Override
    public boolean delete(String key) throws NotTaken {
        return single(Kind.DELETE, key(key)).flag(DELETED);
    }

    @Override
    public Optional<String> get(String key) throws NotTaken {
        return getVersioned(key, false).map(Versioned::value);
    }

    @Override
    public Optional<String> getLocally(String key) throws NotTaken {
        return getVersioned(key, true).map(Versioned::value);
    }

    @Override
    public Optional<Versioned> getVersioned(String key, boolean locally) throws NotTaken {
        return range(key(key), locally).findFirst().map(this::versioned);
    }

    @Override
    public Map<String, Versioned> scanLocally(String prefix) throws NotTaken {
        return range(key(prefix).text(RANGE_END, prefix + Character.MAX_VALUE), true)
                .collect(Collectors.toMap(pair -> pair.text(KEY), this::versioned));
    }

    private Stream<Proto> range(Proto.Builder request, boolean locally) throws NotTaken {
        return single(Kind.RANGE, request.flag(RANGE_SERIALIZABLE, locally)).messages(RANGE_KVS).stream();
    }

    private Versioned versioned(Proto pair) {
        return new Versioned(pair.text(KV_VALUE), pair.number(countsWrites ? KV_VERSION : KV_MOD_REVISION));
    }

    @Override
    public void setAll(Map<String, String> pairs) throws NotTaken {
        channel.call("KV/Txn", puts(pairs));
    }

    @Override
    public boolean compareAndSet(String key, String expected, String value) throws NotTaken {
        var equal = Proto.with()
                .number(COMPARE_TARGET, TARGET_VALUE)
                .text(COMPARE_KEY, key)
                .text(COMPARE_VALUE, expected);
        return channel.call("KV/Txn", puts(Map.of(key, value)).message(TXN_COMPARE, equal))
                .flag(TXN_SUCCEEDED);
    }

    private static Proto.Builder puts(Map<String, String> pairs) {
        Proto.Builder transaction = Proto.with();
        pairs.forEach((key, value) -> onSuccess(transaction, Kind.PUT, key(key).text(PUT_VALUE, value)));
        return transaction;
    }

    static long revision(Proto response) {
        return response.message(HEADER).number(HEADER_REVISION);
    }

    static Change entry(Proto pair) {
        return new Change(pair.text(KEY), pair.text(KV_VALUE), pair.number(KV_MOD_REVISION));
    }

    @Override
    public Transaction.Result transact(Transaction transaction) throws NotTaken {
        if (transaction.expected().isEmpty() && transaction.changes().size() == 1) {
            Change only = transaction.changes().getFirst();
            return new Transaction.Result(true, revision(single(kind(only), request(only, transaction.lease()))));
        }
        Proto.Builder request = Proto.with();
        transaction.expected().forEach((key, revision) -> request.message(TXN_COMPARE, hasRevision(key, revision)));
        transaction.changes().forEach(change -> onSuccess(request, kind(change), request(change, transaction.lease())));
        Proto response = channel.call("KV/Txn", request);
        return new Transaction.Result(response.flag(TXN_SUCCEEDED), revision(response));
    }

    private static Proto.Builder hasRevision(String key, long revision) {
        return Proto.with()
                .number(COMPARE_TARGET, TARGET_MOD_REVISION)
                .text(COMPARE_KEY, key)
                .number(COMPARE_MOD_REVISION, revision);
    }

    private static Kind kind(Change change) {
        return change.deletes() ? Kind.DELETE : Kind.PUT;
    }

    private static Proto.Builder request(Change change, String lease) {
        if (change.deletes()) return key(change.key());
        Proto.Builder put = key(change.key()).text(PUT_VALUE, change.value());
        return lease == null ? put : put.number(PUT_LEASE, Long.parseLong(lease));
    }

    @Override
    public Range.Result readRange(Range range) throws NotTaken, Refused {
        var request = key(range.from())
                .text(RANGE_END, range.to())
                .number(RANGE_LIMIT, range.limit())
                .number(RANGE_REVISION, range.revision());
        try {
            Proto response = single(Kind.RANGE, request);
            List<Change> entries =
                    response.messages(RANGE_KVS).stream().map(EtcdClient::entry).toList();
            return new Range.Result(entries, revision(response));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.OUT_OF_RANGE) throw new Refused(e.getMessage());
            throw e;
        }
    }

    @Override
    public void compactRevisions(long revision) throws NotTaken {
        channel.call(
                "KV/Compact", Proto.with().number(COMPACTION_REVISION, revision).flag(COMPACTION_PHYSICAL, true));
    }

    @Override
    public WatchSession openWatchSession() {
        return new EtcdWatchSession(channel.channel().authority());
    }

    @Override
    public String grantLease(Duration ttl) throws NotTaken {
        Proto granted = channel.call("Lease/LeaseGrant", Proto.with().number(GRANT_TTL, ttl.toSeconds()));
        return Long.toString(granted.number(GRANTED_ID));
    }

    /** A stream with one request and one response is a unary call on the wire. */
    @Override
    public boolean renewLease(String lease) throws NotTaken {
        return channel.call("Lease/LeaseKeepAlive", leaseId(lease)).number(RENEWED_TTL) > 0;
    }

    @Override
    public void revokeLease(String lease) throws NotTaken {
        channel.call("Lease/LeaseRevoke", leaseId(lease));
    }

    private static Proto.Builder leaseId(String lease) {
        return Proto.with().number(LEASE_ID, Long.parseLong(lease));
    }
}
