package io.groundwork.controller.component.metrics;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.MemberComponent.Metrics;
import io.groundwork.controller.component.shared.check.MetricServed;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A port on which a service serves metrics for Prometheus.
 *
 * @param component whose metrics are served
 */
public record MetricsEndpoint(Host host, String component, Metrics metrics) {
  static final String NAME = "metrics";

  /** Returns the endpoint of a component on a host; null if its metrics are not wanted there. */
  public static @Nullable MetricsEndpoint of(Host host, String component) {
    return all(host).stream().filter(e -> e.component().equals(component)).findFirst().orElse(null);
  }

  /** Returns the endpoints of a host. */
  static List<MetricsEndpoint> all(Host host) {
    List<MetricsEndpoint> all = new ArrayList<>();
    for (MemberComponent member : MemberComponent.ALL) {
      String name = member.schema().name();
      Metrics metrics = host.has(NAME) && host.has(name) ? member.metrics(host) : null;
      if (metrics != null) {
        all.add(0, new MetricsEndpoint(host, name, metrics));
      }
    }
    return all;
  }

  /** Returns the port's number. */
  public int port() {
    return metrics.port();
  }

  /** Returns what a Kafka service needs on a host, including the agent that its JVM starts. */
  public static List<String> needs(Host host, List<String> others) {
    List<String> needs = new ArrayList<>(others);
    if (host.has(NAME)) {
      needs.add(NAME);
    }
    return needs;
  }

  /** Returns host:port, as Prometheus needs it. */
  String address() {
    return IpAddresses.endpoint(host.address(), port());
  }

  /**
   * Adds the gate that reads a metric of the service, if its metrics are wanted.
   *
   * @param component is on the host
   */
  public static void addGate(Host host, String component, List<Gate> gates) {
    MetricsEndpoint endpoint = of(host, component);
    if (endpoint != null) {
      gates.add(
          new MetricServed(
              component,
              host,
              component + ".service",
              endpoint.port(),
              endpoint.metrics().metric(),
              ""));
    }
  }
}
