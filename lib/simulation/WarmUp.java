package simulation;

import java.util.Optional;
import simulation.checkpoint.Checkpoint;

/** A run up to its checkpoint, which the caller closes. There is none if the run has ended before. */
public record WarmUp(Outcome outcome, Optional<Checkpoint> checkpoint) {}
