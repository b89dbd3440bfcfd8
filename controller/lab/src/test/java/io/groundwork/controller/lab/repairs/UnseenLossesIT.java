package io.groundwork.controller.lab.repairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ScriptedOperator;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.report.Advice.Premise;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files are lost where no stop of their service has noted them. */
@Tag(Suite.REPAIRS)
@OnLab(value = LabState.BARE, eachTest = true)
class UnseenLossesIT {
  private final Lab lab;

  UnseenLossesIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aRunningZooKeeperMemberThatHasLostItsLogIsRebuilt() {
    lab.markDirty();
    HostsYaml inventory = lab.inventory().remove("/components/kafka");
    for (String node : Lab.NODES) {
      inventory.set("/hosts/" + node + "/roles", "[zookeeper]").remove("/hosts/" + node + "/kafka");
    }
    ScriptedOperator operator = new ScriptedOperator(lab, inventory, Premise.DATA_LOST);
    operator.once("install").expectExit(0);
    lab.asRoot("node2", "systemctl restart zookeeper");
    operator.once("start").expectExit(0);
    operator.once("verify").expectExit(0);

    lab.asRoot("node2", "rm $(ls -t /var/lib/zookeeper/version-2/log.* | head -n 1)");

    assertThat(operator.once("status").expectExit(3).out()).contains("is missing");
    lab.asRoot(
        "node2", "if systemctl restart zookeeper; then exit 1; fi; systemctl stop zookeeper");
    operator.once("rebuild", "--host", "node2").expectExit(0);
    operator.once("verify").expectExit(0);
  }

  @Test
  void anOldLogDirectoryAfterACrashStartsOnlyOnceItsLossIsAccepted() throws Exception {

    lab.markDirty();
    HostsYaml inventory =
        MirrorSites.site(lab, "alone", "node1")
            .set("/components/kafka/topics", "{orders: {partitions: 1}}");
    ScriptedOperator operator = new ScriptedOperator(lab, inventory, Premise.LOSS_ACCEPTED);
    operator.once("install").expectExit(0);
    anOperatorsStopLimitHoldsAtOnce();
    String checkpoint = "/var/lib/kafka/replication-offset-checkpoint";
    String age = "touch -d yesterday " + checkpoint;
    for (int time = 0; time < 3; time++) {
      lab.asRoot("node1", age);
      MirrorSites.await(
          "an idle broker's checkpoint",
          () -> !lab.asRoot("node1", "find " + checkpoint + " -mmin -1").isBlank());
    }

    lab.asRoot("node1", "systemctl kill --signal=STOP kafka; " + age);
    lab.kill("node1");
    lab.start("node1");

    lab.asRoot("node1", "if systemctl start kafka; then exit 1; fi");
    assertThat(operator.once("start").expectExit(3).out()).contains("data-outdated");
    operator.reach("start");
  }

  private void anOperatorsStopLimitHoldsAtOnce() {
    assertThat(
            lab.asRoot(
                "node1",
                """
                own=/etc/systemd/system/kafka.service.d/00-own.conf
                printf '[Service]\\nTimeoutStopSec=900\\n' >$own
                systemctl daemon-reload; systemctl show -p TimeoutStopUSec kafka
                rm $own
                systemctl daemon-reload; systemctl show -p TimeoutStopUSec kafka
                """))
        .containsSubsequence("=15min", "=9min");
  }
}
