package io.groundwork.controller.lab.faults;

import static io.groundwork.controller.lab.FaultScenario.AGENT;
import static io.groundwork.controller.lab.FaultScenario.RESUME;
import static io.groundwork.controller.lab.FaultScenario.waitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.FaultScenario.Change;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Injects faults during a change of a Kafka 4 cluster while a producer and a consumer are running.
 * After each fault, no file is partly written under its final name, no acknowledged message is
 * lost, and another run completes the change.
 */
@UnderLoad
@Tag(Suite.FAULTS)
@OnLab(LabState.KAFKA_4)
class FaultDuringChangeIT {
  private static final String DROP_IN = "/etc/systemd/system/kafka.service.d/fault.conf";
  private final Lab lab;

  FaultDuringChangeIT(Lab lab) {
    this.lab = lab;
  }

  /**
   * Moment at which a fault is injected. The processes at work are paused then, so that the fault
   * comes neither too early nor too late.
   */
  enum Moment {
    UNPACKING(
        Change.UNPACKS,
        waitUntil("compgen -G '/opt/kafka/.*.groundwork-making/libs' >/dev/null")
            + "pkill -STOP -f "
            + AGENT),
    STOPPING(
        Change.RESTARTS_BROKERS,
        waitUntil("[ \"$(systemctl show -p ActiveState --value kafka)\" = deactivating ]")
            + "pkill -STOP -u kafka -f /etc/kafka/server.properties"),
    /** The new broker has started, and the run waits for the gate that checks it. */
    AFTER_GATE(Change.RESTARTS_BROKERS, awaitNewProcess("kafka")),
    /** The new controller has started, and the run waits for the gate that checks it. */
    CONTROLLER_STARTING(Change.RESTARTS_CONTROLLERS, awaitNewProcess("kafka-controller"));

    private final Change change;
    private final String script;

    Moment(Change change, String script) {
      this.change = change;
      this.script = script;
    }

    private static String awaitNewProcess(String unit) {
      String process = "$(systemctl show -p MainPID --value " + unit + ")";
      return "old="
          + process
          + "\n"
          + waitUntil("new=" + process + "; [ \"$new\" != 0 ] && [ \"$new\" != \"$old\" ]");
    }
  }

  @BeforeAll
  static void forgetChanges() {
    FaultScenario.forgetChanges();
  }

  @ParameterizedTest
  @EnumSource(names = {"UNPACKING", "STOPPING"})
  void groundworkIsKilled(Moment moment) throws Exception {
    try (FaultScenario scenario = scenario("groundwork-killed", moment)) {
      RunningCommand run = scenario.startInstall();
      lab.asRoot(scenario.victim, moment.script);
      run.kill();
      lab.asRoot(scenario.victim, RESUME);
      scenario.assertNoPartialFiles();
      run.await(Duration.ofSeconds(10));
      scenario.assertConverges();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"UNPACKING", "STOPPING"})
  void theAgentIsKilled(Moment moment) throws Exception {
    try (FaultScenario scenario = scenario("agent-killed", moment)) {
      RunningCommand run = scenario.startInstall();
      lab.asRoot(scenario.victim, moment.script + "\npkill -KILL -f " + AGENT + "\n" + RESUME);
      CommandOutput ended = scenario.awaitFailure(run, 4);
      assertThat(ended.hosts("partial")).containsExactly(scenario.victim);
      scenario.assertNoPartialFiles(remainingFiles(moment, scenario));
      scenario.assertConverges();
    }
  }

  @Test
  @Tag(Suite.CI)
  void theNodeIsKilledWhileItsBrokerStops() throws Exception {
    theNodeIsKilled(Moment.STOPPING);
  }

  @ParameterizedTest
  @EnumSource(names = "STOPPING", mode = EnumSource.Mode.EXCLUDE)
  void theNodeIsKilled(Moment moment) throws Exception {
    try (FaultScenario scenario = scenario("node-killed", moment)) {
      RunningCommand run = scenario.startInstall();
      lab.asRoot(scenario.victim, moment.script);
      lab.kill(scenario.victim);
      CommandOutput ended = scenario.awaitFailure(run, 4);
      assertThat(ended.out()).contains("connection lost");
      assertThat(ended.hosts("partial")).containsExactly(scenario.victim);
      CommandOutput refused = scenario.startInstall().await(Duration.ofMinutes(2)).expectExit(4);
      assertThat(refused.count("changed")).isZero();
      assertThat(refused.hosts("unreachable")).containsExactly(scenario.victim);
      lab.start(scenario.victim);
      scenario.assertNoPartialFiles(remainingFiles(moment, scenario));
      scenario.assertConverges();
    }
  }

  @Test
  void theConnectionIsCut() throws Exception {
    try (FaultScenario scenario = scenario("connection-cut", Moment.UNPACKING)) {
      RunningCommand run = scenario.startInstall();
      lab.asRoot(scenario.victim, Moment.UNPACKING.script);
      lab.disconnect(scenario.victim);
      lab.asRoot(scenario.victim, RESUME);
      try {
        CommandOutput ended = scenario.awaitFailure(run, 4);
        assertThat(ended.hosts("partial")).containsExactly(scenario.victim);
        scenario.assertNoPartialFiles();
      } finally {
        lab.reconnect(scenario.victim);
      }
      scenario.assertConverges();
    }
  }

  @Test
  void theDiskFillsUpWhileUnpacking() throws Exception {
    try (FaultScenario scenario = scenario("disk-full", Moment.UNPACKING)) {
      lab.asRoot(
          scenario.victim,
          "mkdir /root/kept; cp -a /opt/kafka/. /root/kept; mount -t tmpfs -o size=400m tmpfs"
              + " /opt/kafka; cp -a /root/kept/. /opt/kafka");
      try {
        RunningCommand run = scenario.startInstall();
        lab.asRoot(
            scenario.victim,
            Moment.UNPACKING.script
                + "\ncat /dev/zero >/opt/kafka/filler 2>/dev/null || true\n"
                + RESUME);
        CommandOutput ended = scenario.awaitFailure(run, 3);
        assertThat(ended.out())
            .contains("No space left on device")
            .contains("Free some space there");
        assertThat(ended.hosts("partial")).containsExactly(scenario.victim);
        scenario.assertNoPartialFiles();
      } finally {
        lab.asRoot(scenario.victim, "umount -l /opt/kafka; rm -r /root/kept");
      }
      scenario.assertConverges();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ExecStart=", "ExecStartPre=/bin/false"})
  void systemdRefusesToStart(String line) throws Exception {
    try (FaultScenario scenario =
        new FaultScenario(lab, "systemd-refuses", Change.RESTARTS_BROKERS)) {
      dropIn(scenario.victim, line);
      try {
        CommandOutput ended = scenario.awaitFailure(scenario.startInstall(), 3);
        assertThat(ended.hosts("partial")).containsExactly(scenario.victim);
        assertThat(ended.count("stuck")).isOne();
        scenario.assertNoPartialFiles();
      } finally {
        removeDropIn(scenario.victim);
      }
      scenario.assertConverges();
    }
  }

  @Test
  void aBrokerNeverGetsInSync() throws Exception {
    try (FaultScenario scenario =
        new FaultScenario(lab, "never-in-sync", Change.RESTARTS_BROKERS)) {
      // Blocks the broker's connections to other brokers when it starts. It still accepts
      // connections.
      dropIn(scenario.victim, "ExecStartPre=/sbin/ip rule add ipproto 6 dport 9092 blackhole");
      try {
        RunningCommand run = scenario.startInstall();
        lab.asRoot(scenario.victim, Moment.AFTER_GATE.script);
        while (scenario.registered().size() < 3 || scenario.inSyncWithVictim() > 0) {
          assertThat(run.endsWithin(Duration.ofMillis(200))).as("the run has ended").isFalse();
        }
        run.interrupt();
        CommandOutput ended = scenario.awaitFailure(run, 130);
        assertThat(ended.hosts("partial")).containsExactly(scenario.victim);
        scenario.assertNoPartialFiles();
      } finally {
        removeDropIn(scenario.victim);
        lab.asRoot(scenario.victim, "ip rule del ipproto 6 dport 9092 blackhole || true");
      }
      scenario.assertConverges();
    }
  }

  @Test
  void twoRunsAtOnce() throws Exception {
    try (FaultScenario scenario = new FaultScenario(lab, "two-runs", Change.RESTARTS_BROKERS)) {
      RunningCommand first = scenario.startInstall();
      lab.asRoot(scenario.victim, Moment.STOPPING.script);
      try {
        CommandOutput second = scenario.awaitFailure(scenario.startInstall(), 3);
        assertThat(second.count("changed")).isZero();
        assertThat(second.events("failed"))
            .isNotEmpty()
            .allMatch(f -> f.path("what").asString("").equals("locked"))
            .allMatch(f -> f.path("do").asString("").contains("Wait until that run has ended"));
      } finally {
        lab.asRoot(scenario.victim, RESUME);
      }
      first.await(Duration.ofMinutes(2)).expectExit(0);
      scenario.assertConverges();
    }
  }

  private FaultScenario scenario(String fault, Moment moment) throws Exception {
    String name = fault + "-" + moment.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    return new FaultScenario(lab, name, moment.change);
  }

  /**
   * Returns the temporary files that remain. An agent that is killed while unpacking cannot remove
   * its hidden directory, which only root can enter.
   */
  private String remainingFiles(Moment moment, FaultScenario scenario) {
    return moment == Moment.UNPACKING ? "700 ." + scenario.version() + ".groundwork-making" : "";
  }

  private void dropIn(String node, String line) {
    lab.asRoot(
        node,
        "mkdir -p $(dirname "
            + DROP_IN
            + "); printf '[Service]\\n"
            + line
            + "\\n' >"
            + DROP_IN
            + "; systemctl daemon-reload");
  }

  private void removeDropIn(String node) {
    lab.asRoot(node, "rm -r $(dirname " + DROP_IN + "); systemctl daemon-reload");
  }
}
