package kit.pause;

import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Result.Failure;
import kit.Running;

/** The interactive shell of a paused case. It is a service, because it lies in a layer above the kit. */
public interface PauseShell {
    /** Returns when the person leaves it. The servers are in the order of their starts. */
    void open(Case c, String reason, List<Running> servers, Terminal terminal) throws Exception;

    /** Shows the outcome of a check that was typed there. */
    void checked(String id, Optional<Failure> failure);
}
