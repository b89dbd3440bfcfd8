package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.connectors.ClusterConnectors;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A change of a mirror's copies. It is tried again after a failure, because MirrorMaker may have
 * created one of them meanwhile.
 */
record CopyStep(Mirror mirror, Attempt attempt) implements Step {
  /** Reads the clusters, and changes the standby. */
  interface Attempt {
    Verdict run(NodeChanges nodeChanges) throws IOException;
  }

  /**
   * Returns the step that prepares the copies of newly selected topics, before the connector
   * selects them.
   */
  static Step beforeConnectors(Mirror mirror) {
    return new CopyStep(
        mirror,
        nodeChanges -> {
          MirrorSelection copied = copied(mirror, connector(mirror, nodeChanges));
          CopyPlan plan = new CopyPlan(mirror, nodeChanges);
          // A topic can be selected again while the source is away.
          if (!mirror.selection().topicsBeyond(copied).isEmpty()
              && mirror.readSource(nodeChanges).isAnswered()) {
            plan.compareRecorded(topic -> !copied.hasTopic(topic), CopyPlan.Headroom.ALL);
          }
          return plan.apply(nodeChanges);
        });
  }

  /** Returns the connector that copies the messages; null before its first install. */
  static @Nullable ConnectorState connector(Mirror mirror, NodeQueries nodeQueries)
      throws IOException {
    return ClusterConnectors.read(mirror.workers(), nodeQueries)
        .byName()
        .get(mirror.selection().messagesConnector());
  }

  /** Returns what that connector selects. */
  static MirrorSelection copied(Mirror mirror, @Nullable ConnectorState connector) {
    return connector == null
        ? MirrorSelection.named(mirror.name())
        : MirrorConnector.of(connector.settings()).over(mirror.selection());
  }

  @Override
  public String name() {
    return "copies of mirror " + mirror.name();
  }

  @Override
  public String component() {
    return Worker.NAME;
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(1);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    try {
      return attempt.run(nodeChanges);
    } catch (IOException e) {
      return new Verdict.NotYet(String.valueOf(e.getMessage()));
    }
  }
}
