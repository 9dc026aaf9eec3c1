package systems.kv;

import hunt.RefusedSetting;
import hunt.Target;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import kit.Case;
import kit.Patience;
import kit.SetupError;
import kit.WaitObserver;
import org.apache.commons.lang3.StringUtils;

/** Starts a cluster of one node with a driver, which need not support that size. */
public final class SingleNodeTrial extends WaitObserver {
    private static final String SETTING = "nodes=1";
    private static final int MAX_REASON_CHARS = 200;
    /** A node that waits for peers must not cost the hunt a whole start timeout. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final Patience patience;

    public SingleNodeTrial(Case c) {
        patience = Patience.of(c.options().requestTimeout(LIMIT));
    }

    /** Any failure before the node has served is a {@link RefusedSetting}. */
    public Target start(Supplier<Target> cluster) {
        var target = new AtomicReference<Target>();
        try {
            observe(() -> target.set(cluster.get()));
        } catch (Exception e) {
            throw new RefusedSetting(
                    SETTING,
                    StringUtils.abbreviate(
                            StringUtils.normalizeSpace(Objects.toString(e.getMessage(), e.toString())),
                            MAX_REASON_CHARS));
        }
        if (target.get().deployment().faultModel().redundancy().maxDown() < Integer.MAX_VALUE)
            throw new RefusedSetting(SETTING, "its fault model relies on copies on other nodes");
        return target.get();
    }

    @Override
    protected void polled(String condition) {
        if (patience.isOver()) throw new SetupError("it did not serve in time");
    }
}
