package io.groundwork.controller.component.kafkaconnect;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.jdk.JvmOptionsCheck;
import io.groundwork.controller.component.jdk.PluginJavaCheck;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerRelease;
import io.groundwork.controller.component.kafkaconnect.plugins.PluginSet;
import io.groundwork.controller.component.shared.check.DataDirectoryCheck;
import io.groundwork.controller.component.shared.check.HeapCheck;
import io.groundwork.controller.component.shared.check.PortCheck;
import io.groundwork.controller.component.shared.check.PortCheck.PlannedPort;
import io.groundwork.controller.component.shared.check.ReleaseVersionCheck;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.controller.report.Check;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Checks the workers' plan against the facts of the machines. */
record ConnectPreflight(PlanContext planContext, Findings findings) {

  void check() {
    List<Host> hosts = planContext.hostsWith(Worker.NAME);
    hosts.forEach(host -> check(Worker.of(planContext, host)));
    if (!hosts.isEmpty() && Worker.Login.of(planContext.inventory()) == Worker.Login.PLAIN) {
      Host first = hosts.get(0);
      on(first, ConnectChecklist.CONNECT_OPEN)
          .warning(
              "the REST port " + Worker.settings(first).port() + " of the workers needs no login",
              "whoever reaches it can run code on these hosts, and read the connectors' passwords",
              "Set components.security.encryption, or let a firewall admit only the workers to it.");
    }
  }

  private void check(Worker worker) {
    Host host = worker.host();
    Facts facts = worker.facts();
    WorkerRelease release = worker.release();
    PortCheck.checkSandboxed(
        findings,
        host.name(),
        facts,
        List.of(new PlannedPort(worker.settings().port(), "kafka-connect.port", host.address())),
        Worker.UNIT);
    UnitDropIns.check(findings, host.name(), facts, Worker.UNIT);
    DataDirectoryCheck.check(
        on(host, DiskChecklist.DATA_OWNER),
        facts,
        Worker.DATA,
        Worker.NAME,
        DataDisks.isNotMountedYet(host, facts, Worker.DATA));
    HeapCheck.check(on(host, MachineChecklist.HEAP), facts, "The worker", worker.settings().heap());
    boolean isCheckedByKafka =
        release.product().equals(Broker.NAME)
            && (host.has(Broker.NAME) || host.has(Controllers.NAME));
    if (!isCheckedByKafka) {
      ReleaseVersionCheck.check(
          on(host, ProgramChecklist.RELEASE),
          planContext.archive(release.archive().location()),
          Broker.NAME,
          release.product(),
          release.version());
      JavaVersionCheck.kafka(
          on(host, ProgramChecklist.JAVA_VERSION), planContext, host, release.version());
    }
    PluginJavaCheck java =
        new PluginJavaCheck(on(host, ConnectChecklist.CONNECT_PLUGINS), planContext, host);
    Collection<String> properties = worker.settings().properties().values();
    worker
        .settings()
        .plugins()
        .forEach((name, plugin) ->
            java.check(
                name,
                PluginSet.setting(name) + ".archive",
                planContext.archive(plugin.archive()),
                properties));
    JvmOptionsCheck.check(findings, planContext, host, Worker.NAME, worker.settings().jvmOptions());
    checkExactlyOnce(worker);
  }

  /** Workers with and without exactly-once sources must not run together. */
  private void checkExactlyOnce(Worker worker) {
    String from = exactlyOnce(worker.started().values());
    String to = exactlyOnce(worker.settings().properties());
    boolean isJump = !from.equals(to) && !from.equals("preparing") && !to.equals("preparing");
    if (isJump && worker.isRunning() && planContext.inventory().with(Worker.NAME).size() > 1) {
      on(worker.host(), ConnectChecklist.CONNECT_RESTART)
          .error(
              Worker.EXACTLY_ONCE + " would change from " + from + " to " + to,
              "workers with these two values cannot run together",
              "Set it to preparing and run install. Then set it to " + to + ".");
    }
  }

  private static String exactlyOnce(Map<String, String> properties) {
    return properties.getOrDefault(Worker.EXACTLY_ONCE, "disabled").toLowerCase(Locale.ROOT);
  }

  private HostCheck on(Host host, Check check) {
    return new HostCheck(findings, host.name(), check);
  }
}
