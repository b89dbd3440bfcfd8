package io.groundwork.controller.component.metrics;

import com.google.auto.service.AutoService;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.UsesLocalFiles;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.jdk.PluginJavaCheck;
import io.groundwork.controller.component.metrics.MetricsSettings.AgentJar;
import io.groundwork.controller.component.shared.check.PortCheck;
import io.groundwork.controller.component.shared.check.PortCheck.PlannedPort;
import io.groundwork.controller.component.shared.setting.PortConflict;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problems;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serves the metrics of brokers, controllers and ZooKeeper members for Prometheus. This component
 * installs the JMX agent; the services themselves start it.
 */
@AutoService(Component.class)
public final class MetricsComponent implements UsesLocalFiles {
  private static final String NAME = MetricsEndpoint.NAME;

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, MetricsSettings.class, false, true, List.of());
  }

  @Override
  public List<String> programDirectories() {
    return List.of("/opt/jmx-agent/");
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    SettingProblems settings = new SettingProblems(inventory, problems, NAME);
    settings.check(
        h -> SettingRules.digests(jar(h).sha512(), jar(h).sha256()), "jmx_agent", "file");
    inventory.with(NAME).stream()
        .flatMap(host -> MetricsEndpoint.all(host).stream())
        .map(endpoint -> endpoint.metrics().setting())
        .distinct()
        .forEach(key -> settings.check(host -> conflict(inventory, host, key), key));
    for (Host host : inventory.keys() == KeyAccess.NONE ? List.<Host>of() : inventory.with(NAME)) {
      OwnRules.of(inventory, host).problems().forEach(each -> report(each, host, problems));
    }
  }

  /** A repair or a look at the cluster must not depend on the file of rules. */
  private static void report(Problem problem, Host host, Problems problems) {
    String position = problem.line() == 0 ? "" : ":" + problem.line() + ":" + problem.column();
    String message = problem.file() + position + ": " + problem.message();
    String[] place = {"hosts", host.name(), NAME, "rules"};
    if (problem.severity() == Problem.Severity.ERROR) {
      problems.errorForInstall(message, problem.hint(), place);
    } else {
      problems.warning(message, problem.hint(), place);
    }
  }

  @Override
  public List<Path> localFiles(Inventory inventory) {
    return inventory.with(NAME).stream()
        .flatMap(host -> MetricsSettings.of(host).rulesFile(inventory).stream())
        .distinct()
        .toList();
  }

  private static @Nullable Violation conflict(Inventory inventory, Host host, String setting) {
    List<MetricsEndpoint> endpoints = MetricsEndpoint.all(host);
    for (MetricsEndpoint endpoint : endpoints) {
      if (endpoint.metrics().setting().equals(setting)) {
        return endpoints.stream()
            .filter(other ->
                !other.component().equals(endpoint.component()) && other.port() == endpoint.port())
            .findFirst()
            .map(other ->
                new Violation("the same port as " + other.metrics().setting(), "another port"))
            .orElseGet(() -> PortConflict.check(inventory, host, NAME, endpoint.port()));
      }
    }
    return null;
  }

  private static AgentJar jar(Host host) {
    return MetricsSettings.of(host).jmxAgent();
  }

  private static boolean needsAgent(Host host) {
    return MetricsEndpoint.all(host).stream().anyMatch(each -> each.metrics().needsAgent());
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    HostRequirements requirements =
        new HostRequirements()
            .ports(
                MetricsEndpoint.all(host).stream()
                    .map(e ->
                        RequiredPort.tcp("the metrics port of " + e.component(), e.port())
                            .fromMonitors())
                    .toList());
    AgentJar jar = jar(host);
    return needsAgent(host)
        ? requirements.archive(
            new ArchiveSpec(
                NAME + ".jmx_agent",
                null,
                jar.file(),
                jar.sha512(),
                jar.sha256(),
                host.name(),
                ArchiveInfo.Content.JAVA_AGENT,
                jar.download()))
        : requirements;
  }

  /** Finds what would prevent a service from starting with its agent. */
  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    for (Host host : planContext.hostsWith(NAME)) {
      for (MetricsEndpoint endpoint : MetricsEndpoint.all(host)) {
        PortCheck.checkSandboxed(
            findings,
            host.name(),
            planContext.facts(host),
            List.of(
                new PlannedPort(endpoint.port(), NAME + "." + endpoint.metrics().setting(), "")),
            endpoint.component() + ".service");
      }
      if (needsAgent(host)) {
        HostCheck check = new HostCheck(findings, host.name(), ProgramChecklist.JMX_AGENT);
        ArchiveFile jar = planContext.archives().get(jar(host).file());
        checkVersion(jar, check);
        if (jar != null) {
          new PluginJavaCheck(check, planContext, host)
              .check(jar.name(), NAME + ".jmx_agent.file", jar, List.of());
        }
        JavaVersionCheck.module(
            check,
            planContext,
            host,
            "jdk.httpserver",
            "Prometheus' JMX agent needs it, and Kafka would not start");
      }
    }
  }

  /** Only warns, because Kafka runs with an older agent, and the alerts work. */
  private static void checkVersion(@Nullable ArchiveFile jar, HostCheck check) {
    String version = jar == null ? "" : jar.release().getOrDefault(ArchiveInfo.AGENT_VERSION, "");
    if (version.startsWith("0.")) {
      check.warning(
          "the JMX agent has version " + version,
          "before 1.0, the JVM's metrics have other names, so the dashboard's panel Heap stays empty",
          "Set components.metrics.jmx_agent to version 1.0 or later.");
    }
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    planContext.hostsWith(NAME).stream()
        .filter(MetricsComponent::needsAgent)
        .forEach(h -> resources.put(h.name(), List.of(JmxAgent.jar(planContext, h))));
    return resources.isEmpty() ? List.of() : List.of(new Phase(NAME, "JMX agent", resources));
  }
}
