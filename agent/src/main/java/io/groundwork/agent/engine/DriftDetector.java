package io.groundwork.agent.engine;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.QuotaQuery;
import io.groundwork.agent.resource.KafkaQuotas;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.PlannedFiles;
import io.groundwork.agent.resource.PlannedTakeovers;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Computes the drift of resources. It has only a read-only view of the node, so it cannot write.
 */
public final class DriftDetector {
  private final NodeView view;
  private final KafkaTopics.Planned plannedTopics = new KafkaTopics.Planned();
  private final Set<QuotaQuery.Quota> plannedQuotas = new HashSet<>();

  private final PlannedTakeovers takeovers = new PlannedTakeovers();

  public DriftDetector(NodeView view) {
    this.view = view;
  }

  /** Returns the drift, or an outcome with an error if it cannot be determined. */
  public Outcome observe(Resource resource) {
    return outcome(resource, () -> resource.observe(view));
  }

  /**
   * Returns the drift that remains after all earlier resources of a list were applied.
   *
   * @param planned the files of the earlier resources; the file of this resource is added
   */
  public Outcome observe(Resource resource, PlannedFiles planned) {
    return outcome(
        resource,
        () -> {
          Drift known = takeovers.drift(resource, view);
          if (known != null) {
            return known;
          }
          if (resource instanceof Takeover) {
            Drift drift = resource.observe(view);
            takeovers.add(resource, drift);
            return drift;
          }
          planned.add(resource, view);
          if (resource instanceof KafkaQuotas quotas) {
            return quotas.observe(view, plannedQuotas);
          }
          if (resource instanceof KafkaTopics topics) {
            return topics.observe(view, plannedTopics);
          }
          return resource instanceof Service service
              ? service.observe(view, planned)
              : resource.observe(view);
        });
  }

  /** Returns the drift of a resource that has just been applied. */
  Outcome observeApplied(Resource resource) {
    return outcome(resource, () -> resource.observeApplied(view));
  }

  private static Outcome outcome(Resource resource, DriftQuery driftQuery) {
    long start = System.nanoTime();
    try {
      return new Outcome(driftQuery.drift(), Clock.millisSince(start), null);
    } catch (IOException | RuntimeException | LinkageError e) {
      String error = resource.id() + " cannot be checked · " + ErrorMessages.describe(e);
      return new Outcome(Drift.NONE, Clock.millisSince(start), error);
    }
  }

  @FunctionalInterface
  private interface DriftQuery {
    Drift drift() throws IOException;
  }
}
