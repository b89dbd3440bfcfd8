package io.groundwork.controller.component.pulsar;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.pulsar.PulsarPods.Pod;
import java.util.List;

/**
 * Passes when Pulsar's own check succeeds on every broker: it writes a message to the bookies and
 * reads it.
 *
 * @param hasTls whether the values switch TLS on. The token must then not go to a broker's plain
 *     port, so only the broker that the proxy chooses is checked.
 */
record BrokersHealthy(PulsarPods pods, boolean hasTls) implements PulsarGate, TrialGate {
  @Override
  public String name() {
    return "brokers healthy";
  }

  @Override
  public Verdict attempt(NodeTrials nodeTrials) {
    if (!hasTls) {
      return pods.judge(nodeTrials, "broker", brokers -> ask(nodeTrials, brokers));
    }
    return Verdict.of(
        pods.admin(nodeTrials, "brokers", "healthcheck"),
        proof -> new Verdict.Pass("a broker passes its health check, asked through the proxy"));
  }

  private Verdict ask(NodeTrials nodeTrials, List<Pod> brokers) {
    for (Pod broker : brokers) {
      String url = "http://" + broker.address() + ":" + broker.port();
      QueryResult<Answer.Text> result =
          pods.admin(nodeTrials, "--admin-url", url, "brokers", "healthcheck");
      if (!result.isAnswered()) {
        return PulsarGate.closed(broker.name(), result);
      }
    }
    return new Verdict.Pass(
        brokers.size() + " of " + brokers.size() + " brokers pass their health check");
  }
}
