package io.groundwork.controller.component.kafka.broker;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import java.time.Duration;
import java.util.List;

/**
 * Passes when a controller of the cluster runs. Checked right before a broker's directories are
 * formatted for that cluster, because controllers cannot join a cluster that only brokers know.
 */
record ControllerRunning(Brokers brokers, Broker broker, Controllers controllers)
    implements KafkaGate {
  private static final int CONNECT_MILLIS = 3000;

  @Override
  public String name() {
    return "controller running";
  }

  @Override
  public String host() {
    return broker.name();
  }

  /** Checked once: in an install, the controllers have started and passed their gates before. */
  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }

  @Override
  public List<Suspect> suspects() {
    return List.of();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    for (Controller controller : controllers.reachable()) {
      if (ServiceAddress.connect(
              controller.addresses(), controller.name(), CONNECT_MILLIS, nodeQueries)
          .isAnswered()) {
        return new Verdict.Pass("controller " + controller.id() + " on " + controller.name());
      }
    }
    return new Verdict.Never(
        "no controller runs. Run the command without --only and --limit, so that the controllers"
            + " start first");
  }
}
