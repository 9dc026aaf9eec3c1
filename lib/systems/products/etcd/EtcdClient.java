package systems.products.etcd;

import driver.KeyValueServer;
import driver.KeyValueServer.Versioned;
import driver.NotTaken;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests of a hunt to one node, by gRPC. The field numbers are those of etcd's rpc.proto and kv.proto.
 *
 * @param countsWrites whether a key's version is the number of its writes, and not its revision
 * @param inTransactions whether single requests are wrapped in transactions, which etcd applies by other code
 */
record EtcdClient(EtcdChannel channel, boolean countsWrites, boolean inTransactions) implements KeyValueServer.Client {
    private static final int KEY = 1;
    private static final int PUT_VALUE = 2;
    private static final int RANGE_END = 2;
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
    private static final int COMPARE_VALUE = 7;
    private static final int TARGET_VALUE = 3;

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
}
