package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;

/** A gate that judges what it reads from the cluster, and stays closed if it cannot read that. */
public interface MetadataGate extends KafkaGate {

  /** Reads the state and judges it. */
  Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException;

  @Override
  default Verdict check(NodeQueries nodeQueries) {
    try {
      return evaluate(nodeQueries);
    } catch (UnreadableException e) {
      return e.verdict();
    }
  }
}
