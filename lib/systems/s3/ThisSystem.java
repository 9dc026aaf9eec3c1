package systems.s3;

import cluster.LossyDisks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;
import kit.SetupError;
import kit.TestedSystem;
import kit.Unchecked;
import kit.UsageError;
import systems.s3.planted.Defect;
import systems.s3.products.S3Product;
import systems.s3.products.S3Products;

/** Any S3 server. */
public final class ThisSystem extends TestedSystem {
    /** Of a server that runs already, unless it is named by {@code --target}, too. */
    private static final String ANY = "s3";

    public ThisSystem() {
        super("S3 server", 401, 499);
        flags = HuntOptions.flagsAnd(Set.of("--s3-bucket", "--s3-region", "--s3-access-key", "--s3-secret-key"));
        builder = "JudgedBucket";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.s3.*;
            var s3 = cluster;
            """);
        faults = Map.of(
                "kill", "428",
                "pause", "429",
                "power loss", "431",
                "clock skew", "435");
    }

    @Override
    public List<String> products() {
        return S3Products.names();
    }

    @Override
    public List<String> targets(Repository repository) {
        return S3Products.names();
    }

    @Override
    public String target(Options options) {
        return options.targetGiven()
                .orElseGet(() -> options.at().isEmpty() ? S3Products.usual().name() : ANY);
    }

    @Override
    public boolean takesBinary(Options options) {
        return !JudgedServer.product(options).isScript();
    }

    @Override
    public boolean takesAt(Options options) {
        return true;
    }

    @Override
    public boolean countsClauses() {
        return true;
    }

    @Override
    public Optional<String> announcement(Options options) {
        if (options.at().isEmpty()) {
            requireProgram(options);
            return Optional.empty();
        }
        if (options.at().size() > 1)
            throw new UsageError(
                    "--at " + options.at().get(1) + ": cases test one address; give the load balancer or one node");
        if (!options.defects().isEmpty())
            throw new UsageError("--defect " + options.defects().getFirst()
                    + ": it modifies requests, so a running server would reject their"
                    + " signatures; leave out --at, and Casebook starts a server that accepts them");
        S3Bucket at = JudgedServer.standing(options);
        JudgedServer.requireAnswer(at);
        if (options.at().getFirst().isLoopback()) return Optional.empty();
        return Optional.of(
                at.name().isEmpty()
                        ? "On " + at.endpoint() + ", each case makes buckets named " + JudgedBucket.OURS
                                + "…, and removes them. Nothing else is changed."
                        : "In " + at + ", each case makes objects below " + JudgedBucket.OURS
                                + "…/, and removes them. Nothing else is changed.");
    }

    private void requireProgram(Options options) {
        S3Product product = JudgedServer.product(options);
        if (product.isScript() || options.binary(this).isPresent()) return;
        Unchecked.reword(
                SetupError.class,
                () -> S3Start.installed(product),
                e -> new UsageError("--target " + product.name() + ": " + e.getMessage()));
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return Defect.all(name());
    }

    @Override
    public String skeleton() {
        var imports = List.of("software.amazon.awssdk.core.ResponseBytes", "systems.s3.JudgedBucket");
        return newCase(List.of("//TAGS quick"), "kit.SameBytes.sameBytes", imports, """
            var s3 = JudgedBucket.of(c);
            c.step("what is put is read", () -> {
                byte[] body = c.bytes(100);
                s3.put("a", body);
                c.check("get.whole-body", s3.get("a").value(ResponseBytes::asByteArray), sameBytes(body));
            });
            """);
    }

    /** A bucket, whose links are those of its clients. */
    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        if (!withFaults) return new ByHand.Built<>(JudgedBucket.of(c), "JudgedBucket.of(c)");
        boolean isLossy = LossyDisks.unavailable(c).isEmpty();
        return new ByHand.Built<>(
                LinkedBucket.of(c, isLossy ? JudgedBucket.onLossyDisk(c) : JudgedBucket.alone(c))
                        .bucket(),
                "LinkedBucket.of(c, JudgedBucket." + (isLossy ? "onLossyDisk" : "alone") + "(c)).bucket()");
    }
}
