package systems.rimio;

import hunt.keys.HttpKeys;
import hunt.keys.KeyAccess;
import workload.Connector;

/** Blobs as the keys of a hunt. */
record BlobAccess(RimioCluster cluster) implements KeyAccess {
    @Override
    public <A> A ask(int node, KeyAccess.Request<A> request) throws Exception {
        NativeApi blobs = cluster.node(node).blobsWithin(Connector.NO_LIMIT);
        return request.send(new HttpKeys(blobs::put, blobs::get, blobs::delete));
    }
}
