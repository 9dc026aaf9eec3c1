package deploy;

/** In a case's context, it keeps deployments off a private network unless they cannot run without one. */
public record LoopbackOnly() {}
