package io.groundwork.agent.mirror;

/** A mirror with both its clusters, as a worker of the receiving cluster reaches them. */
public record MirrorRoute(MirrorSelection selection, ClusterLogin source, ClusterLogin target) {
  public String name() {
    return selection.name();
  }
}
