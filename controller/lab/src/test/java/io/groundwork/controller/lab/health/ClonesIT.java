package io.groundwork.controller.lab.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClonedHost;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ScriptedOperator;
import io.groundwork.controller.lab.SettingEdits;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep.HostTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice from cloned machines to a verified cluster that has all its messages. */
@Tag(Suite.HEALTH)
@OnLab(LabState.BARE)
class ClonesIT {
  private final Lab lab;
  private HostsYaml inventory;
  private int messages;

  ClonesIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aWipedCloneReplacesAMemberAndAFullOneJoinsWithKraft() {
    startFrom(LabState.KAFKA_4);
    lab.addHosts("4");
    String fourth = lab.inventory().get("/hosts/node4/address");

    new ClonedHost(lab, "node3").from("node2");
    lab.asRoot("node3", "rm -r /var/lib/kafka /var/lib/kafka-controller");
    assertThat(run(3, "status"))
        .contains("node3 · a copy of node2", "groundwork rebuild --host node3")
        .doesNotContain("data-gone", "unreachable");
    followToVerifiedCluster(new ScriptedOperator(lab, inventory));

    new ClonedHost(lab, "node4")
        .from("node2", "opt", "etc/passwd", "etc/group", "etc/hosts", "etc/machine-id")
        .boot();
    inventory.set("/hosts/node4", "{address: " + fourth + ", roles: [kafka], kafka: {id: 4}}");
    lab.asRoot("node2", "systemctl stop ssh");
    assertThat(run(4, "rebuild --host node4 --yes"))
        .contains("may have the only copy", "--lose node2:/var/lib/kafka,");
    assertThat(lab.asRoot("node4", "cat /var/lib/kafka/meta.properties")).contains("node.id=1");

    followToVerifiedCluster(
        new ScriptedOperator(lab, inventory, Premise.MACHINE_DOWN, Premise.ORIGINAL_DOWN)
            .able(HostTask.SWITCH_ON, "systemctl start ssh"));
    assertThat(lab.asRoot("node4", "ls /var/lib/kafka.copy-of-node2")).contains("kept-0");
    assertThat(lab.asRoot("node4", "systemctl is-enabled kafka-controller || true"))
        .isEqualTo("disabled");
  }

  @Test
  void aFullCloneReplacesAMemberWithZooKeeper() {
    startFrom(LabState.INSTALLED);

    new ClonedHost(lab, "node3").from("node2", "etc/machine-id").boot();
    assertThat(run(2, "rebuild --host node3 --dry-run"))
        .contains("/var/lib/zookeeper.copy-of-node2");

    followToVerifiedCluster(new ScriptedOperator(lab, inventory));
    assertThat(lab.asRoot("node3", "cat /var/lib/zookeeper{,.copy-of-node2}/myid").lines())
        .containsExactly("3", "2");
  }

  private void startFrom(LabState state) {
    lab.restore(state);
    inventory = state.inventory(lab);
    messages = SettingEdits.messages(lab.brokers().get(0), LabState.TOPIC);
  }

  private void followToVerifiedCluster(ScriptedOperator operator) {
    operator.reach("install");
    run(0, "verify");
    SettingEdits.assertMessages(lab.brokers().get(0), LabState.TOPIC, messages);
  }

  private String run(int exit, String command) {
    CommandOutput output =
        Groundwork.run(
            Stream.concat(
                    Stream.of(command.split(" ")), Stream.of("-i", inventory.write().toString()))
                .toArray(String[]::new));
    System.out.println(output);
    return output.expectExit(exit).out() + output.err();
  }
}
