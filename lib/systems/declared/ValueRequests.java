package systems.declared;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.text.ConfigNode;

/** The keys {@code write}, {@code read} and {@code delete}, with the promises that they declare. */
final class ValueRequests {
    static final List<String> WRITE_KEYS = List.of("durable-after-seconds", Names.EACH);
    static final List<String> READ_KEYS = List.of(Names.EACH, "consumes", "sharded", "unique", "within-seconds");

    final Request write;
    final Request read;
    final Optional<Request> delete;
    final Duration durableAfter;
    /** Present if the system says that values appear late. */
    final Optional<Duration> declaredDelay;

    final boolean consumes;
    /** Whether each node has only a part of the values. */
    final boolean isSharded;

    final boolean isUnique;

    ValueRequests(Keys file, RequestReader requests) throws IOException {
        Keys ofWrite = RequestReader.keysOf(file.required("write"), WRITE_KEYS.toArray(String[]::new));
        Keys ofRead = RequestReader.keysOf(file.required("read"), READ_KEYS.toArray(String[]::new));
        write = requireValue(requests.withValue(file.node("write"), ofWrite));
        read = requests.withValue(file.node("read"), ofRead);
        durableAfter = ofWrite.seconds("durable-after-seconds").orElse(Duration.ZERO);
        declaredDelay = ofRead.seconds("within-seconds");
        consumes = ofRead.flag("consumes");
        isSharded = consumes || ofRead.flag("sharded");
        isUnique = ofRead.flag("unique");
        if (consumes) file.refuse("delete", "cannot be combined with a read that consumes");
        if (consumes && readsOneValue()) throw file.node("read").wrong("cannot both consume and name {value}");
        ConfigNode deletion = file.node("delete");
        delete = deletion == null
                ? Optional.empty()
                : Optional.of(requireValue(requests.withValue(deletion, RequestReader.keysOf(deletion, Names.EACH))));
    }

    private static Request requireValue(Request request) throws IOException {
        if (!request.mentions(Names.VALUE)) throw request.place().wrong("must have {value} in its request");
        return request;
    }

    boolean readsOneValue() {
        return read.mentions(Names.VALUE);
    }
}
