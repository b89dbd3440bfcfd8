package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.List;

/** Common defaults for the steps that change the Kafka cluster. */
public interface KafkaStep extends Step {

  Brokers brokers();

  /** Returns a step that passes when Kafka has accepted a request. */
  static Step of(Brokers brokers, String name, Duration timeout, NodeQuery<Answer.Text> query) {
    return new AdminRequest(brokers, name, timeout, query);
  }

  @Override
  default String component() {
    return Broker.NAME;
  }

  @Override
  default List<Gate.Suspect> suspects() {
    return brokers().reachable().stream().map(Broker::suspect).toList();
  }

  /** Sends one request, which is answered with its proof. */
  record AdminRequest(Brokers brokers, String name, Duration timeout, NodeQuery<Answer.Text> query)
      implements KafkaStep {

    @Override
    public Verdict run(NodeChanges nodeChanges) {
      return Verdict.ofText(nodeChanges.change(brokers.queryHost(), query));
    }
  }
}
