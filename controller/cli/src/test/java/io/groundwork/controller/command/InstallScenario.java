package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.archive;
import static io.groundwork.controller.engine.RunScenario.file;
import static io.groundwork.controller.engine.RunScenario.service;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.report.Report.HostStates;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;

/**
 * Sets up three hosts that run two clustered services, as in a typical inventory, and one
 * independent host.
 */
abstract class InstallScenario {
  static final Archive KEEPER_ARCHIVE = archive("/opt/keeper");
  static final File KEEPER_CONF = file("/etc/keeper");
  static final Service KEEPER = service("keeper", "/etc/keeper");
  static final Archive BROKER_ARCHIVE = archive("/opt/broker");
  static final File BROKER_CONF = file("/etc/broker");
  static final Service BROKER = service("broker", "/etc/broker");
  final RunScenario scenario = new RunScenario();
  final AtomicReference<Verdict> quorum = new AtomicReference<>(new Verdict.Pass("three"));
  final AtomicReference<Verdict> roundTrip = new AtomicReference<>(new Verdict.Pass("ok"));

  @BeforeEach
  void setUp() {
    for (String host : List.of("a", "b", "c")) {
      scenario.host(host, "keeper", "broker");
    }
    scenario.host("d", "share");
    FakeComponent keeper = scenario.component("keeper", "keeper");
    scenario.phase(keeper, "Unpack", true, null, List.of(), KEEPER_ARCHIVE);
    scenario.phase(keeper, "Configure", KEEPER_CONF);
    scenario.phase(
        keeper,
        "Start",
        false,
        (hosts, nodeQueries) -> leaderLast(hosts),
        List.of(
            scenario.open("keeper", "serving", "a"),
            scenario.open("keeper", "serving", "b"),
            scenario.open("keeper", "serving", "c"),
            scenario.gate("keeper", "quorum", null, false, quorum),
            scenario.gate("keeper", "round trip", null, true, roundTrip)),
        KEEPER);
    FakeComponent broker = scenario.component("broker", "keeper");
    scenario.phase(broker, "Unpack", true, null, List.of(), BROKER_ARCHIVE);
    scenario.phase(broker, "Configure", BROKER_CONF);
    scenario.phase(
        broker, "Start", false, null, List.of(scenario.open("broker", "registered", null)), BROKER);
    FakeComponent share = scenario.component("share", null);
    scenario.phase(share, "Export", file("/etc/exports"));
  }

  /** Returns the restart order if b is the leader. */
  private static List<String> leaderLast(List<String> hosts) {
    List<String> order = new ArrayList<>(hosts);
    order.sort(null);
    order.remove("b");
    if (hosts.contains("b")) {
      order.add("b");
    }
    return order;
  }

  void markAllMissing() {
    scenario.differs("keeper", KEEPER_ARCHIVE, "missing");
    scenario.differs("keeper", KEEPER_CONF, "content");
    scenario.differs("keeper", KEEPER, "running");
    scenario.differs("broker", BROKER_ARCHIVE, "missing");
    scenario.differs("broker", BROKER_CONF, "content");
    scenario.differs("broker", BROKER, "running");
    scenario.differs("share", file("/etc/exports"), "content");
  }

  HostStates install() {
    return scenario.run(new InstallCommand());
  }

  static void await(CountDownLatch latch) {
    try {
      if (!latch.await(10, TimeUnit.SECONDS)) {
        throw new AssertionError("timed out");
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
