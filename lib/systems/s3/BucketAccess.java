package systems.s3;

import history.linear.History;
import http.Reply;
import hunt.keys.HttpKeys;
import hunt.keys.KeyAccess;
import workload.Connector;

/** The objects of a bucket as the keys of a hunt. */
record BucketAccess(JudgedBucket s3) implements KeyAccess {
    @Override
    public <A> A ask(int node, KeyAccess.Request<A> request) throws Exception {
        return request.send(new HttpKeys(
                (key, body) -> once(s3.signed("PUT", key)
                        .header("content-type", "text/plain")
                        .body(body)),
                key -> once(s3.signed("GET", key)),
                key -> once(s3.signed("DELETE", key))));
    }

    private static Reply once(SignedRequest request) {
        return request.within(Connector.NO_LIMIT).request().sendOnce();
    }

    @Override
    public History relax(History history) {
        return ReadsBesideWrites.allowed(history);
    }
}
