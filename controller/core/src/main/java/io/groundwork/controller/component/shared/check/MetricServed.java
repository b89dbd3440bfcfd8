package io.groundwork.controller.component.shared.check;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.inventory.Host;
import java.time.Duration;

/**
 * Passes when a metric can be read over the network.
 *
 * @param metric its name
 * @param text what its line must contain; may be empty
 */
public record MetricServed(
    String component, Host machine, String unit, int port, String metric, String text)
    implements Gate {
  private static final int METRIC_MILLIS = 10_000;

  @Override
  public String name() {
    return "metrics served";
  }

  @Override
  public String host() {
    return machine.name();
  }

  @Override
  public Duration timeout() {
    return Duration.ofSeconds(30);
  }

  @Override
  public Suspect suspect() {
    return new Suspect(machine.name(), unit, port, "");
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return Verdict.of(
        nodeQueries.ask(
            machine.name(), new NodeQuery.Metric(machine.address(), port, metric, METRIC_MILLIS)),
        line ->
            line.text().contains(text)
                ? new Verdict.Pass((text.isEmpty() ? "" : text + " ") + "on port " + port)
                : new Verdict.NotYet("a different release answers: " + line.text()));
  }
}
