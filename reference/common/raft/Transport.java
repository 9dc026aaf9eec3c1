package common.raft;

import java.io.IOException;

/** Brings a request to the {@link Raft#handle} of another member. */
@FunctionalInterface
public interface Transport {
    /** @throws IOException if there is no answer within a limit */
    Reply send(Member to, Request request) throws IOException;
}
