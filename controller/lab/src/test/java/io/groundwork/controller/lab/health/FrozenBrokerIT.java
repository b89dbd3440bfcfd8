package io.groundwork.controller.lab.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.load.KafkaLoad;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice for frozen brokers that restart refuses. */
@Tag(Suite.HEALTH)
@OnLab(own = true)
class FrozenBrokerIT {
  private static final String NODE2 = " --only kafka --limit node2";
  private static final String NODE3 = " --only kafka --limit node3";

  @Test
  void twoFrozenBrokersReturnWhileAnEditWaits(Lab lab) throws InterruptedException {
    HostsYaml installed = lab.up("3").kafka4Inventory();
    run(0, "install", installed);
    KafkaLoad.fill(lab.brokers(), LabState.TOPIC);
    freezeWithFullBacklog(lab, "node2");
    freezeWithFullBacklog(lab, "node3");
    HostsYaml edited = installed.set("/components/kafka/heap", "400m");

    assertThat(run(3, "install --yes", edited))
        .contains("restart" + NODE2, "stop" + NODE2, "stop" + NODE3);
    assertThat(run(3, "restart" + NODE2, edited)).contains("differs from the inventory");
    run(0, "stop" + NODE2, edited);
    run(0, "stop" + NODE3, edited);
    run(0, "install --yes", edited);

    run(0, "verify", edited);
  }

  private static void freezeWithFullBacklog(Lab lab, String host) {
    lab.asRoot(host, "systemctl kill -s STOP kafka");
    lab.asRoot("node1", "while timeout 2 bash -c ': </dev/tcp/" + host + "/9092'; do :; done");
  }

  private static String run(int exit, String command, HostsYaml inventory) {
    Stream<String> file = Stream.of("-i", inventory.write().toString());
    return Groundwork.run(Stream.concat(Stream.of(command.split(" ")), file).toArray(String[]::new))
        .expectExit(exit)
        .out();
  }
}
