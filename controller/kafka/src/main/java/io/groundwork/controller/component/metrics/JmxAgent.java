package io.groundwork.controller.component.metrics;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.Templates;
import io.groundwork.inventory.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prometheus' JMX agent in the JVM of a Kafka service.
 *
 * @param jar the agent; its directory has the digest as its name, so that another jar restarts the
 *     service
 * @param service the name of the service, and of its directory below /etc
 * @param own the rules that follow those of Groundwork
 */
public record JmxAgent(ProgramFile jar, String service, int port, OwnRules own) {
  private static final int SHORT = 12;

  /** Returns the agent for a service on a host; null if its metrics are not wanted. */
  public static @Nullable JmxAgent of(PlanContext planContext, Host host, String service) {
    MetricsEndpoint endpoint = MetricsEndpoint.of(host, service);
    return endpoint == null
        ? null
        : new JmxAgent(
            jar(planContext, host),
            service,
            endpoint.port(),
            OwnRules.of(planContext.inventory(), host));
  }

  static ProgramFile jar(PlanContext planContext, Host host) {
    ArchiveFile file = planContext.archive(MetricsSettings.of(host).jmxAgent().file());
    String version = file.digest().substring(0, Math.min(SHORT, file.digest().length()));
    return new ProgramFile(
        "/opt/jmx-agent/" + version,
        "jmx_prometheus_javaagent.jar",
        false,
        file.name(),
        file.algorithm(),
        file.digest(),
        file.size());
  }

  /** Returns the path of the agent's configuration. */
  public String configPath() {
    return "/etc/" + service + "/metrics.yaml";
  }

  /** Returns the agent's configuration, which selects and names the metrics. */
  public File config() {
    return new File(
        configPath(), Templates.render("metrics/jmx.yaml", this), "root", "root", "0644", false);
  }

  /** Returns the JVM option that starts the agent. */
  public List<String> jvmOptions() {
    return List.of(
        "-javaagent:" + jar.path() + "/" + jar.program() + "=" + port + ":" + configPath());
  }
}
