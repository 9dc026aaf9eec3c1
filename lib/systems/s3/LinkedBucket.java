package systems.s3;

import cluster.Port;
import deploy.Deployed;
import deploy.Deployment;
import deploy.Network;
import java.net.URI;
import java.util.List;
import kit.Case;
import links.Link;
import links.Links;
import links.Question;

/** A bucket as clients see it whose way to the server can be cut. */
public record LinkedBucket(Case c, JudgedBucket bucket, Links links) implements Deployed {
    /** @param near the same bucket, reached without a link */
    public static LinkedBucket of(Case c, JudgedBucket near) {
        Port front = c.closeAtEnd(Port.free());
        front.release();
        Links links = Links.open(
                c,
                List.of(new Link(
                        "client_s3",
                        "client",
                        "s3",
                        "s3",
                        front.address(),
                        URI.create(near.endpoint()).getAuthority(),
                        Question.HTTP)));
        near.deployment().useNetwork(new Network(c, () -> links, _ -> "s3"));
        return new LinkedBucket(c, near.by("http://" + front.address()), links);
    }

    @Override
    public Deployment deployment() {
        return bucket.deployment();
    }
}
