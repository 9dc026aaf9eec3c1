package systems.s3.planted;

import http.Relay;
import http.Upstream;
import http.Upstream.Request;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import kit.SeededDefect;

/** What can be broken by {@code --defect NAME}: somebody before the server answers in its place, or asks it for something else. It names cases. */
public enum Defect {
    OBJECTS_FORGOTTEN(
            "401, 409, 416, 432, 436", "an object is acknowledged and not stored", answered(200, object("PUT"))),
    OBJECTS_TORN(
            "428, 431",
            "of an object that is being stored when the server goes, half is there when it is back",
            Faults::tearing),
    DELETES_FORGOTTEN(
            "409, 416, 421, 423, 432",
            "a delete is acknowledged, and nothing is deleted",
            answered(204, r -> r.method().equals("DELETE") || r.method().equals("POST"))),
    KEYS_ARE_PATHS(
            "417",
            "a folder is an object, which goes with all that is in it and stays without; no folder lacks a name",
            Faults::keepingFolders),
    KEYS_ALIKE("416", "a key is decoded twice, and kept in small letters", changed(Faults::alike)),
    HEADS_FAIL("401, 402, 404, 409, 423", "each HEAD is answered 500", answered(500, object("HEAD"))),
    HEADS_WITHOUT_CONDITIONS(
            "404", "a HEAD heeds no condition", changed(r -> r.method().equals("HEAD") ? r.without("if-") : r)),
    NEVER_MODIFIED("404, 407, 408, 409", "each GET is answered 304", answered(304, object("GET"))),
    LISTS_FAIL("414, 426, 432", "each GET of a bucket is answered 500", answered(500, Faults::isList)),
    LISTS_DOUBLED("430, 436", "a page has each key twice, and more keys than it may have", Faults::doublingKeys),
    LISTS_OF_ALL(
            "414",
            "a list has all keys, whatever they begin with, and however few are asked for",
            changed(r -> Faults.isList(r) ? r.asking(r.query().replaceAll("&?(prefix|max-keys)=[^&]*", "")) : r)),
    ERRORS_BARE("408, 426", "each GET is answered 404 without a word", answered(404, object("GET"))),
    POSTS_FAIL("421", "each POST is answered 500", answered(500, r -> r.method().equals("POST"))),
    UPLOADS_SHOWN("418", "an upload that begins puts an empty object", Faults::showingUploads),
    UPLOADS_FORGOTTEN("418", "an upload that was completed is unknown from then on", Faults::forgettingUploads),
    PRESIGNED_PUTS_REFUSED(
            "422",
            "a presigned PUT is answered 403",
            answered(403, r -> r.method().equals("PUT") && r.query().contains("X-Amz-Signature="))),
    BUCKETS_FAIL(
            "423",
            "to make a bucket in a region, or to delete one, is answered 500",
            answered(
                    500,
                    r -> !Faults.isObject(r)
                            && (r.method().equals("DELETE") || r.method().equals("PUT") && r.body().length > 0)));

    private final String breaks;
    private final String text;
    private final UnaryOperator<Upstream> fault;

    Defect(String breaks, String text, UnaryOperator<Upstream> fault) {
        this.breaks = breaks;
        this.text = text;
        this.fault = fault;
    }

    private static Predicate<Request> object(String method) {
        return r -> r.method().equals(method) && Faults.isObject(r);
    }

    private static UnaryOperator<Upstream> answered(int status, Predicate<Request> which) {
        return server -> r -> which.test(r) ? Upstream.Answer.bare(status) : server.ask(r);
    }

    private static UnaryOperator<Upstream> changed(UnaryOperator<Request> change) {
        return server -> r -> server.ask(change.apply(r));
    }

    public static List<SeededDefect> all(String system) {
        return SeededDefect.of(system, values(), d -> d.breaks, d -> d.text);
    }

    /** Lets a relay do what these names say. @throws kit.UsageError for one that is unknown */
    public static Relay in(Relay relay, List<String> names) {
        SeededDefect.named(Defect.class, names).forEach(defect -> relay.disguise(defect.fault));
        return relay;
    }
}
