package io.groundwork.controller.component.kafka.migration;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Event.Finding;
import java.util.Optional;

/** A condition in ZooKeeper that is checked before a run plans, and again as a gate. */
interface MigrationCondition extends MetadataGate {

  /** Returns what contradicts the condition. */
  Optional<Finding> violation(NodeQueries nodeQueries) throws UnreadableException;

  /** Says what is true if nothing does. */
  String proof();

  @Override
  default Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    return violation(nodeQueries)
        .<Verdict>map(RollingRestartPolicy::verdict)
        .orElse(new Verdict.Pass(proof()));
  }
}
